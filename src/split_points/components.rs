//! The chunk of each lazily loaded component.

use super::{LoadError, after_texts, download};
use crate::app::announcer::Announcer;
use crate::app::caption::Caption;
use crate::app::galleries::{ProtocolMenu, ScenarioMenu};
use crate::catalog::{Catalog, Thumbnail};
use crate::cluster::MessageList;
use crate::code::Code;
use crate::comparison::ComparisonView;
use crate::course::{AssignmentForm, BankForm, Course, Editor, Grading, RemoteDocument};
use crate::dialogs::{ComparisonDownloads, Dialogs, Guide, LectureExports};
use crate::glossary::Definition;
use crate::large_cluster::LargeClusterView;
use crate::store::loader::{Download, Render};
use crate::timeline::curve::ProgressCurve;
use crate::ui::lazy::LazyId;
use crate::{lab, node_view, panels};
use consistory_catalog::{CHINESE_ARTICLES, ENGLISH_ARTICLES};
use consistory_protocols::words::{GALLERY, SUMMARIES, WORDS};
use consistory_session::scenario::register_observations;
use consistory_session::{register_comparisons, register_words};
use yew::html;

/// Downloads a component, and the strings and style sheets that it needs.
pub(super) fn load_component(id: LazyId) -> Download<Render> {
    let is_tool = matches!(id, LazyId::Announcer | LazyId::Caption | LazyId::CheckStatus | LazyId::Curve);
    if is_tool { download_chunk(id) } else { after_texts(download_chunk(id)) }
}

/// Defines a split point for each chunk, and `download_chunk`. A chunk's `setup` runs before its components are rendered.
macro_rules! chunks {
    ($($chunk:ident { $(setup: $setup:expr,)? $([$id:ident] $html:expr,)+ })+) => {
        pastey::paste! {
            $(split_point! {
                $chunk: fn [<component_of_ $chunk>](id: LazyId) -> Option<Render> {
                    $($setup;)?
                    let components: &[(LazyId, Render)] = &[$((LazyId::$id, || $html)),+];
                    components.iter().find(|(other, _)| *other == id).map(|(_, render)| *render)
                }
            })+

            fn download_chunk(id: LazyId) -> Download<Render> {
                let chunk = match id {
                    $($(LazyId::$id)|+ => download([<component_of_ $chunk>](id)),)+
                };
                Box::pin(async { chunk.await? })
            }
        }
    };
}

chunks! {
    tools {
        [Announcer] html! { <Announcer /> },
        [Caption] html! { <Caption /> },
        [CheckStatus] html! { <panels::checks::CheckStatus /> },
        [Curve] html! { <ProgressCurve /> },
    }
    panels {
        [Checks] html! { <panels::checks::Checks /> },
        [Definition] html! { <Definition /> },
        [Editors] html! { <panels::widgets::Editors /> },
        [Feed] html! { <panels::feed::Feed /> },
        [Inspector] html! { <panels::inspector::Inspector /> },
        [Log] html! { <panels::matrix::LogMatrix /> },
        [MessageList] html! { <MessageList /> },
        [Parameters] html! { <panels::parameters::Parameters /> },
        [ProtocolMenu] html! { <ProtocolMenu /> },
        [ScenarioMenu] html! { <ScenarioMenu /> },
        [Settings] html! { <panels::what_if::SettingsBar /> },
        [Story] html! { <panels::story::Story /> },
    }
    analysis {
        [Atlas] html! { <panels::history::Atlas /> },
        [Checker] html! { <panels::history::Checker /> },
        [Compare] html! { <panels::compare::Compare /> },
        [History] html! { <panels::history::History /> },
    }
    diagram {
        [Diagram] html! { <panels::diagram::Diagram /> },
        [LargeDiagram] html! { <panels::diagram::Diagram is_large=true /> },
    }
    catalog {
        // The search matches titles and summaries in both languages.
        setup: [WORDS, GALLERY, SUMMARIES].into_iter().for_each(register_words),
        [Catalog] html! { <Catalog /> },
        [Thumbnail] html! { <Thumbnail /> },
    }
    course {
        setup: register_observations(),
        [Course] html! { <Course /> },
    }
    // These read files in any encoding, which takes large tables.
    teaching {
        [CourseAssigning] html! { <AssignmentForm /> },
        [CourseBank] html! { <BankForm /> },
        [CourseDownload] html! { <RemoteDocument /> },
        [CourseEditor] html! { <Editor /> },
        [CourseGrading] html! { <Grading /> },
    }
    lab {
        setup: lab::install(),
        [Futures] html! { <lab::FuturesStrip /> },
        [Lab] html! { <lab::Laboratory /> },
        [LessonSweep] html! { <lab::LessonSweep /> },
    }
    node_view {
        setup: node_view::install(),
        [NodeTimeline] html! { <node_view::NodeTimeline /> },
        [NodeView] html! { <node_view::NodeStage /> },
    }
    comparison {
        setup: register_comparisons(),
        [Comparison] html! { <ComparisonView /> },
        [ComparisonDownloads] html! { <ComparisonDownloads /> },
    }
    algorithm_chinese { [AlgorithmChinese] html! { <panels::algorithm::Algorithm articles={CHINESE_ARTICLES} /> }, }
    algorithm_english { [AlgorithmEnglish] html! { <panels::algorithm::Algorithm articles={ENGLISH_ARTICLES} /> }, }
    anomalies { [Anomalies] html! { <panels::anomalies::Anomalies /> }, }
    code { [Code] html! { <Code /> }, }
    dialogs { [Dialogs] html! { <Dialogs /> }, }
    guide { [Guide] html! { <Guide /> }, }
    large_cluster { [LargeCluster] html! { <LargeClusterView /> }, }
    lecture { [LectureExports] html! { <LectureExports /> }, }
    outcomes { [Outcomes] html! { <panels::what_if::Outcomes /> }, }
    prompts { [Prompts] html! { <panels::prompts::Prompts /> }, }
    rules { [Rules] html! { <panels::rules::Rules /> }, }
    sequence { [Sequence] html! { <panels::sequence::SequencePanel /> }, }
    sql { [Script] html! { <panels::script::ScriptEditor /> }, }
    why { [Why] html! { <panels::why::Replays /> }, }
}
