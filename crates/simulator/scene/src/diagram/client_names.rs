//! The clients of a large figure, which show only their names.

use super::block::{Block, Element};
use super::canvas::Canvas;
use super::sizing::Sizing;
use crate::Rect;
use crate::graphics::scale::space;
use crate::graphics::{as_length, floor_count, from_middle};
use crate::layout::Point;
use consistory_kernel::ProcessId;

/// The width of a client's box.
const WIDTH: f64 = 35.0;
/// The height of a client's box.
const HEIGHT: f64 = 24.0;
/// The gap between two clients.
const GAP: f64 = space::XS;

impl Block {
    /// Places all clients in rows. Each client gets a small box with only its name.
    pub fn client_names() -> Self {
        Self::new(ClientNames)
    }
}

#[derive(Debug, PartialEq)]
struct ClientNames;

/// Returns the number of rows that the clients need if each row is `width` wide.
fn rows(sizing: &Sizing<'_>, width: f64) -> usize {
    let clients_per_row = floor_count(width / (WIDTH + GAP)).max(1);
    sizing.scene.clients.len().div_ceil(clients_per_row)
}

impl Element for ClientNames {
    fn width(&self, _: &Sizing<'_>) -> f64 {
        WIDTH
    }

    fn height(&self, sizing: &Sizing<'_>, width: f64) -> f64 {
        as_length(rows(sizing, width)) * (HEIGHT + GAP)
    }

    fn processes(&self, sizing: &Sizing<'_>, placed: &mut Vec<ProcessId>) {
        placed.extend(sizing.scene.client_ids());
    }

    fn paint(&self, canvas: &mut Canvas<'_>, rect: Rect) {
        let clients = &canvas.sizing.scene.clients;
        // Spread the clients evenly over the rows, instead of filling the first rows completely.
        let row_count = rows(&canvas.sizing, rect.width).max(1);
        let columns = clients.len().div_ceil(row_count);
        for (index, client) in clients.iter().enumerate() {
            let column = index % columns;
            let row = index / columns;
            // The centre of the client's cell in a grid that is centred horizontally.
            let offset_from_centre = from_middle(column, columns, WIDTH + GAP);
            let x = rect.centre.x + offset_from_centre;
            let y = rect.top() + (as_length(row) + 0.5) * (HEIGHT + GAP);
            canvas.place(client.id, Rect { centre: Point { x, y }, width: WIDTH, height: HEIGHT });
        }
    }
}
