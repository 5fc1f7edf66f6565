//! [`ClientQueue`]: shows how many requests a busy client has queued, and how often it has sent the current request.
//!
//! It is drawn as a *tag*, a small label on the edge of the client's box (its *pill*).

use super::canvas::Canvas;
use crate::graphics::card_parts::tag;
use crate::graphics::scale::space;
use crate::graphics::{Item, pill};
use crate::layout::Point;
use crate::{Text, Tone, text};
use consistory_kernel::ProcessId;

/// The requests that a busy client has not sent yet, and how often it has sent the current one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ClientQueue {
    client: ProcessId,
    queued: u32,
    attempts: u32,
}

impl ClientQueue {
    /// Creates the queue of a client, or returns `None` if it has nothing to show.
    pub fn new(client: ProcessId, queued: usize, attempts: u32) -> Option<Self> {
        let queued = u32::try_from(queued).unwrap_or(u32::MAX);
        (queued > 0 || attempts > 1).then_some(Self { client, queued, attempts })
    }

    /// Returns the wordings of the tag, the most informative first. The shorter ones leave out the number of attempts.
    fn wordings(self) -> Vec<Text> {
        let keys: &[&'static str] = match (self.queued > 0, self.attempts > 1) {
            (true, true) => &["figure.attempt-queued", "figure.queued", "figure.queued-briefly"],
            (true, false) => &["figure.queued", "figure.queued-briefly"],
            (false, _) => &["figure.attempt"],
        };
        keys.iter().copied().map(|key| text!(key, count = self.queued, attempt = self.attempts)).collect()
    }

    /// Draws the queue as a tag on the client's edge, at a place where the tag covers nothing else. If no place is
    /// free, queued requests are still shown: the shortest wording goes on the client's top right corner.
    pub(crate) fn paint(self, canvas: &mut Canvas<'_>) {
        let Some(client_box) = canvas.card(self.client) else { return };
        let pill = pill::outline(client_box);
        let wordings: Vec<String> = self.wordings().iter().map(|text| canvas.translate(text)).collect();
        canvas.describe(format!("{}: {}", canvas.name(self.client), wordings[0]));
        // Returns a tag with this text at each possible place: the top right, the bottom right, the right and the left.
        let candidate_tags = |text: &String| {
            let tag_at = |left: f64, centre_y: f64| tag(text.clone(), Tone::Client, left, centre_y);
            // This first tag is built only to measure its size.
            let size = tag_at(0.0, 0.0).bounds;
            let allowed_centres = canvas.view().inset(size.width / 2.0, size.height / 2.0);
            let top_y = pill.top() - size.height / 2.0 + space::XS;
            let bottom_y = pill.bottom() + size.height / 2.0 - space::XS;
            let corner_x = pill.right() - (size.width / 2.0 + space::L).min(pill.width / 2.0);
            let side_offset = size.width / 2.0 - space::XS;
            let corners = [top_y, bottom_y].map(|y| Point { x: corner_x, y });
            let [right, left] =
                [pill.right() + side_offset, pill.left() - side_offset].map(|x| Point { x, ..pill.centre });
            let centres = [corners[0], corners[1], right, left].map(|centre| allowed_centres.nearest(centre));
            centres.map(|centre| tag_at(centre.x - size.width / 2.0, centre.y))
        };
        // A tag may overlap its own client a little, which gives a negative gap. It must overlap nothing else.
        let is_free =
            |item: &Item| item.bounds.gap(pill) >= -space::S && canvas.is_free_except(item.bounds, Some(self.client));
        let fallback = || {
            let [corner, ..] = candidate_tags(wordings.last().filter(|_| self.queued > 0)?);
            Some(corner)
        };
        let Some(item) = wordings.iter().flat_map(candidate_tags).find(is_free).or_else(fallback) else { return };
        let key = format!("queue/{}", self.client.0);
        canvas.cover(item.bounds);
        canvas.add_to_face(self.client, Item { key, title: wordings.into_iter().next(), ..item });
    }
}
