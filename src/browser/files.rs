//! Reads the user's files, and hands generated ones to the browser as downloads.

use js_sys::{Array, Uint8Array};
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::JsFuture;
use web_sys::{Blob, BlobPropertyBag, File, HtmlElement, Url};

/// Returns the size of a file, in bytes.
#[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "a file size is a whole number of bytes")]
pub(crate) fn size_of(file: &File) -> u64 {
    file.size() as u64
}

/// Returns the content of a file, or `None` if it cannot be read, as a folder cannot.
pub(crate) async fn read(file: &File) -> Option<Vec<u8>> {
    JsFuture::from(file.array_buffer()).await.ok().map(|buffer| Uint8Array::new(&buffer).to_vec())
}

/// The URL of a file in memory, valid until it is dropped.
pub(crate) struct ObjectUrl(String);

impl ObjectUrl {
    /// Copies `content` into a file of the given media type.
    pub(crate) fn new(content: &[u8], media_type: &str) -> Option<Self> {
        let options = BlobPropertyBag::new();
        options.set_type(media_type);
        let parts = Array::of1(&Uint8Array::from(content));
        let blob = Blob::new_with_u8_array_sequence_and_options(&parts, &options).ok()?;
        Url::create_object_url_with_blob(&blob).ok().map(Self)
    }

    pub(crate) fn as_str(&self) -> &str {
        &self.0
    }
}

impl Drop for ObjectUrl {
    fn drop(&mut self) {
        // Revoking a URL cannot fail.
        let _ = Url::revoke_object_url(&self.0);
    }
}

/// Downloads `content` as a file. Does nothing if the browser forbids it, as in some frames.
pub(crate) fn download(name: &str, content: &[u8], media_type: &str) -> Option<()> {
    download_url(name, ObjectUrl::new(content, media_type)?.as_str())
}

/// Downloads a URL as a file.
pub(crate) fn download_url(name: &str, url: &str) -> Option<()> {
    let anchor: HtmlElement = gloo::utils::document().create_element("a").ok()?.dyn_into().ok()?;
    anchor.set_attribute("href", url).ok()?;
    anchor.set_attribute("download", name).ok()?;
    anchor.click();
    Some(())
}
