//! Renders essays. An essay is a lesson as one static page. Once the simulator's script has loaded, it replaces the
//! still pictures with live figures.

mod assets;
mod body;
mod chart;
mod large_cluster;
pub(crate) mod question;
mod still;

pub(crate) use assets::Assets;

use crate::File;
use crate::frame::{Frame, Page};
use crate::pictures::Painter;
use anyhow::{Context, Result, bail};
use consistory_course::essay::reading_time;
use consistory_course::{Address, CourseEntry, Document, INCIDENTS, Lesson, Origin, Path, Quiz};
use maud::{Markup, html};
use still::Still;

/// The folder of the essays, beside the simulator's `index.html`.
pub(crate) const FOLDER: &str = "lessons";
/// The style sheets that an essay needs before any script runs, in addition to those that the simulator always loads.
pub(crate) const SHEETS: &[&str] =
    &["algorithm", "course", "essay", "formulas", "history", "node-view", "static-header", "static-essay"];

/// Returns the learning path that includes every lesson. It is the first of the course's paths.
fn whole_course() -> &'static Path {
    &Path::ALL[0]
}

/// Returns the lessons of the whole course, and the case studies of real incidents.
pub(crate) fn entries() -> impl Iterator<Item = &'static CourseEntry> {
    whole_course().lessons().chain(INCIDENTS)
}

/// Returns the page of a lesson, and its preview image.
pub(crate) fn files(
    frame: &Frame<'_>,
    entry: &'static CourseEntry,
    assets: &Assets,
    painter: &Painter,
) -> Result<Vec<File>> {
    let edition = frame.edition;
    let lesson = lesson(frame, entry)?;
    let stepwise_address = Address::Document(Origin::Lesson(entry), Some(lesson.steps[0].id.clone()));
    // The script builds the live essay from `data-source`, and keeps the reader's progress under the key `data-lesson`.
    let source = Document::without_solutions(entry.text(edition.language));
    let body = html! {
        p.essay-byline {
            (edition.translate(&reading_time(&lesson))) " · "
            a href=(frame.simulator(&stepwise_address.to_string())) { (edition.word("course.essay.as-steps")) }
        }
        .essay-bodies {
            article.essay-still { (body::render(frame, &lesson).context(entry.id)?) }
            article.essay-live id="app" data-lesson=(stepwise_address.key()) data-source=(source) {}
        }
        (ending(frame, entry)?)
        (assets.script(false))
    };
    let still = Still::for_preview(&lesson, edition.language)?;
    // This is `None` if the build makes no preview images.
    let image = painter.preview(|viewport, colours| still.svg(viewport, colours))?;
    let preview = format!("{}.png", entry.id);
    let description = &description(&lesson)?;
    let page =
        Page { name: entry.id, title: &lesson.title, description, preview: Some((&preview, still.title())), body };
    Ok([html_file(frame, assets, &page)].into_iter().chain(image.map(|png| (frame.path(&preview), png))).collect())
}

/// Returns the list of all essays.
pub(crate) fn index(frame: &Frame<'_>, assets: &Assets) -> Result<File> {
    let edition = frame.edition;
    let item = |entry: &CourseEntry| -> Result<Markup> {
        let lesson = lesson(frame, entry)?;
        let summary = description(&lesson)?;
        Ok(html! { li { a href={ (entry.id) ".html" } { (lesson.title) } p.course-summary { (summary) } } })
    };
    let body = html! {
        article {
            .prose {
                p { (edition.lessons_summary) }
                ol { @for entry in whole_course().lessons() { (item(entry)?) } }
                h2 { (edition.incidents) }
                ul { @for entry in INCIDENTS { (item(entry)?) } }
            }
        }
    };
    let page =
        Page { name: "index", title: edition.lessons, description: edition.lessons_summary, preview: None, body };
    Ok(html_file(frame, assets, &page))
}

/// Puts a page below the site's header, and returns it as a file.
fn html_file(frame: &Frame<'_>, assets: &Assets, page: &Page<'_>) -> File {
    let links = html! { a href="index.html" { (frame.edition.lessons) } };
    // The header links to only one section of the site: the catalog of protocols.
    let [catalog, ..] = &frame.edition.sections;
    let body = html! {
        body.course.essay {
            (frame.header(page, &links, std::slice::from_ref(catalog)))
            main.course-column { h1 { (page.title) } (page.body) }
        }
    };
    frame.document(page, &assets.head, &body)
}

/// Renders the links to the lesson's challenges and exercises, and to the next lesson.
fn ending(frame: &Frame<'_>, entry: &CourseEntry) -> Result<Markup> {
    let edition = frame.edition;
    let item =
        |address: Address, title: &str| html! { li { a href=(frame.simulator(&address.to_string())) { (title) } } };
    Ok(html! {
        section.course-ending {
            h3 { (edition.word("course.practice")) }
            ul {
                @for challenge in entry.challenges() {
                    (item(Address::Document(Origin::Challenge(challenge), None), parse(frame, challenge)?.title()))
                }
                @for topic in entry.topics() {
                    (item(Address::Quiz(Quiz::new(&[*topic], None)), &edition.translate(&topic.title())))
                }
            }
        }
        @if let Some(next) = whole_course().after(entry) {
            p { (edition.word("course.next-lesson")) (edition.colon) a href={ (next.id) ".html" } { (lesson(frame, next)?.title) } }
        }
    })
}

fn parse(frame: &Frame<'_>, entry: &CourseEntry) -> Result<Document> {
    Document::parse(entry.text(frame.edition.language)).or_else(|problems| bail!("{}: {problems:?}", entry.id))
}

fn lesson(frame: &Frame<'_>, entry: &CourseEntry) -> Result<Lesson> {
    let Document::Lesson(lesson) = parse(frame, entry)? else { bail!("{} is not a lesson", entry.id) };
    Ok(lesson)
}

/// Returns the first paragraph as plain text.
fn description(lesson: &Lesson) -> Result<String> {
    let paragraph = lesson.summary.first_paragraph();
    let markup = tl::parse(paragraph.as_str(), tl::ParserOptions::default())?;
    let text = markup.nodes().first().map(|node| node.inner_text(markup.parser())).unwrap_or_default();
    Ok(html_escape::decode_html_entities(&text).into_owned())
}
