//! Exports the run as an image, or as a file for other tools.

use crate::store::Store;
use crate::store::View;
use crate::ui::elements::button;
use consistory_kernel::ProcessId;
use consistory_session::export::svg::{Colours, Snapshot};
use consistory_session::export::{Wording, mermaid, shiviz, svg};
use js_sys::Array;
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Blob, BlobPropertyBag, CanvasRenderingContext2d, HtmlCanvasElement, HtmlElement, HtmlImageElement, Url};
use yew::prelude::*;

/// An export format.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Format {
    Jsonl,
    Shiviz,
    Mermaid,
    Stage,
    Diagram,
}

/// Exports the current branch, or a snapshot of the cluster view, in the user's language and theme.
fn export(store: &Store, format: Format) -> Option<String> {
    let wording = Wording { sentence: &|text| store.text(text), name: &|id| store.process_name(id) };
    let selected = store.read_view(View::selected_process);
    store.read(|session| {
        let scene = session.scene();
        let nodes = scene.cards.iter().map(|card| card.id);
        let processes: Vec<ProcessId> = nodes.chain(scene.clients.iter().map(|client| client.id)).collect();
        Some(match format {
            Format::Jsonl => session.trace(),
            Format::Shiviz => shiviz(&session.events(), &wording),
            Format::Mermaid => mermaid(&session.events(), &processes, &wording),
            Format::Stage => Snapshot::of(session, selected).svg(Snapshot::VIEWPORT, &wording, &dialog_colours()?),
            Format::Diagram => {
                let until = session.timeline().until;
                svg::diagram(&session.events(), &processes, until, &wording, &dialog_colours()?)
            }
        })
    })
}

/// Returns the dialog's current colours.
fn dialog_colours() -> Option<Colours> {
    theme_colours(&web_sys::window()?.document()?.query_selector(".dialog-body").ok()??.dyn_into().ok()?)
}

/// Returns the theme's colours as they are resolved for `probe`.
pub(crate) fn theme_colours(probe: &HtmlElement) -> Option<Colours> {
    let window = web_sys::window()?;
    let read = |name: &str| {
        // The browser resolves mixed colours only in a property that takes a colour.
        probe.style().set_property("outline-color", &format!("var(--{name})")).ok()?;
        let style = window.get_computed_style(probe).ok()??;
        style.get_property_value("outline-color").ok()
    };
    let colours = Colours::read(&read);
    // The property was set only to be read back.
    let _ = probe.style().remove_property("outline-color");
    colours
}

fn object_url(parts: &JsValue, kind: &str) -> Option<String> {
    let options = BlobPropertyBag::new();
    options.set_type(kind);
    let blob = Blob::new_with_str_sequence_and_options(&Array::of1(parts), &options).ok()?;
    Url::create_object_url_with_blob(&blob).ok()
}

/// Rasterises an SVG image at twice its size and downloads it. Downloads the SVG instead if the page's host forbids
/// generated images.
fn download_png(name: &'static str, svg: &str) -> Option<()> {
    /// Pixels per SVG unit.
    const SCALE: u32 = 2;
    let url = object_url(&JsValue::from_str(svg), "image/svg+xml")?;
    let image = HtmlImageElement::new().ok()?;
    let rasterise = {
        let (image, url) = (image.clone(), url.clone());
        move || -> Option<()> {
            let document = web_sys::window()?.document()?;
            let canvas: HtmlCanvasElement = document.create_element("canvas").ok()?.dyn_into().ok()?;
            let (width, height) = (image.natural_width() * SCALE, image.natural_height() * SCALE);
            canvas.set_width(width);
            canvas.set_height(height);
            let context: CanvasRenderingContext2d = canvas.get_context("2d").ok()??.dyn_into().ok()?;
            let (width, height) = (f64::from(width), f64::from(height));
            context.draw_image_with_html_image_element_and_dw_and_dh(&image, 0.0, 0.0, width, height).ok()?;
            save(name, &canvas.to_data_url().ok()?)?;
            Url::revoke_object_url(&url).ok()
        }
    };
    let on_load = Closure::once_into_js(move || {
        // There is no caller to report a failure to.
        let _ = rasterise();
    });
    image.set_onload(Some(on_load.unchecked_ref()));
    let text = svg.to_owned();
    let on_error = Closure::once_into_js(move || {
        // There is no caller to report a failure to.
        let _ = download(&name.replace(".png", ".svg"), &text);
    });
    image.set_onerror(Some(on_error.unchecked_ref()));
    image.set_src(&url);
    Some(())
}

/// Downloads a URL as a file.
fn save(name: &str, url: &str) -> Option<()> {
    let document = web_sys::window()?.document()?;
    let anchor: HtmlElement = document.create_element("a").ok()?.dyn_into().ok()?;
    anchor.set_attribute("href", url).ok()?;
    anchor.set_attribute("download", name).ok()?;
    anchor.click();
    Some(())
}

/// Downloads a text as a file. Does nothing if the browser forbids it, as in some frames.
fn download(name: &str, text: &str) -> Option<()> {
    let url = object_url(&JsValue::from_str(text), "text/plain")?;
    save(name, &url)?;
    Url::revoke_object_url(&url).ok()
}

fn download_button(store: &Store, word: &'static str, name: &'static str, format: Format, is_png: bool) -> Html {
    let onclick = store.callback(move |store, _| {
        let Some(text) = export(store, format) else { return };
        // A download that the browser refuses is ignored.
        let _ = if is_png { download_png(name, &text) } else { download(name, &text) };
    });
    button(store, "button", word, onclick)
}

/// Renders a download button for each format.
pub(super) fn downloads(store: &Store) -> Html {
    html! {
        <section class="dialog-section" aria-labelledby="export-title">
            <h3 id="export-title" class="panel-subtitle">{ store.word("share.export-title") }</h3>
            <p>{ store.word("share.export-why") }</p>
            <div class="actions">
                { download_button(store, "share.export-stage-svg", "consistory-stage.svg", Format::Stage, false) }
                { download_button(store, "share.export-stage-png", "consistory-stage.png", Format::Stage, true) }
                { download_button(store, "share.export-diagram-svg", "consistory-space-time.svg", Format::Diagram, false) }
                { download_button(store, "share.export-diagram-png", "consistory-space-time.png", Format::Diagram, true) }
                { download_button(store, "share.export-jsonl", "consistory.jsonl", Format::Jsonl, false) }
                { download_button(store, "share.export-shiviz", "consistory-shiviz.log", Format::Shiviz, false) }
                { download_button(store, "share.export-mermaid", "consistory.mmd", Format::Mermaid, false) }
            </div>
        </section>
    }
}
