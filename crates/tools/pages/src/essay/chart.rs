//! Executes a sweep (an experiment of many runs) that a lesson refers to, and draws its chart.

use anyhow::{Context, Result, anyhow};
use consistory_course::essay::Column;
use consistory_lab::experiments::{Address, Figure, WORDS, Work, complete};
use consistory_session::SessionError;
use consistory_session::words::{Language, sentence_with};
use maud::{Markup, PreEscaped};

/// The result of a sweep.
pub(super) struct Chart {
    figure: Figure,
    /// What the chart shows, in words.
    pub(super) sentences: Vec<String>,
}

impl Chart {
    pub(super) fn of(sweep: &Address, language: Language) -> Result<Self> {
        let failed = |error: SessionError| anyhow!("could not execute the sweep {sweep}: {error}");
        let mut experiment = Work::at(sweep).plan().map_err(failed)?;
        complete(experiment.as_mut()).map_err(failed)?;
        let no_process_name = |_| String::new();
        let chosen_chart = sweep.get("chart");
        let report = experiment.report(chosen_chart, &|text| sentence_with(language, &[WORDS], text, &no_process_name));
        let figure = report.figure.with_context(|| format!("{sweep} has no chart"))?;
        Ok(Self { figure, sentences: report.sentences })
    }

    /// Draws the chart for use inside HTML, as wide as the essay's column of text.
    #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "a column has few pixels")]
    pub(super) fn svg(&self, column: Column) -> Markup {
        let picture = self.figure.draw(column.viewport().width as u16);
        let css_variable = |colour: &str| format!("var(--{colour})");
        PreEscaped(picture.svg(&css_variable))
    }
}
