//! Draws many dots as sprites: the browser paints each kind once, and its pixels are copied into one image of the
//! view.
//!
//! Without a GPU, a thousand canvas calls that each paint or copy one dot take several times as long.

use crate::cluster::canvas::{Pixel, RawContext, circle, rasterise, show_image};
use crate::cluster::palette::{Palette, TONES};
use consistory_scene::figure::{Ink, Mark};
use consistory_scene::layout::Point;
use wasm_bindgen::JsCast;
use web_sys::CanvasRenderingContext2d;

/// The number of subpixel positions per axis. Slow messages would jitter if snapped to whole pixels.
const SUBPIXELS: u8 = 2;
const CLEAR: Pixel = [0; 4];

/// The properties that determine a dot's appearance.
#[derive(Clone, Copy, Debug)]
pub(super) struct Kind {
    pub(super) tone: usize,
    pub(super) is_filled: bool,
}

/// The pixels of a dot, row by row.
struct Sprite {
    side: usize,
    pixels: Vec<Pixel>,
}

/// The sprite cache and the image that the sprites are copied into.
#[derive(Default)]
pub(super) struct SpriteLayer {
    /// Indexed by kind and subpixel position. `None` until first used.
    sprites: Vec<Option<Sprite>>,
    pixel_ratio: f64,
    width: usize,
    image: Vec<Pixel>,
}

impl SpriteLayer {
    /// Clears the cache, for example after a change of colours.
    pub(super) fn clear(&mut self) {
        self.sprites.clear();
    }

    /// Sets the number of device pixels per unit, and clears the cache if that has changed.
    pub(super) fn fit(&mut self, pixel_ratio: f64) {
        if self.pixel_ratio.to_bits() != pixel_ratio.to_bits() {
            self.clear();
            self.pixel_ratio = pixel_ratio;
        }
    }

    /// Starts an empty image of the given size in device pixels.
    pub(super) fn begin(&mut self, width: u32, height: u32) {
        self.width = width as usize;
        self.image.clear();
        self.image.resize(width as usize * height as usize, CLEAR);
    }

    /// Copies a dot to a position in unscaled CSS pixels.
    pub(super) fn stamp(&mut self, palette: &Palette, kind: Kind, place: Point) {
        let half = ((Mark::DOT_RADIUS + 1.0) * self.pixel_ratio).ceil();
        let (x, right) = split(place.x * self.pixel_ratio);
        let (y, down) = split(place.y * self.pixel_ratio);
        // Each tone has a hollow and a filled kind of dot, and each kind has a sprite for every subpixel position.
        let kind_index = kind.tone * 2 + usize::from(kind.is_filled);
        let subpixels = usize::from(SUBPIXELS);
        let index = (kind_index * subpixels + usize::from(right)) * subpixels + usize::from(down);
        if self.sprites.is_empty() {
            self.sprites.resize_with(TONES * 2 * subpixels * subpixels, || None);
        }
        let Some(sprite) = self.sprites.get_mut(index) else { return };
        if sprite.is_none() {
            let middle = Point { x: half + subpixel_offset(right), y: half + subpixel_offset(down) };
            *sprite = paint(palette, kind, self.pixel_ratio, half, middle);
        }
        if let Some(sprite) = sprite {
            #[expect(clippy::cast_possible_truncation, reason = "coordinates are at most a few thousand pixels")]
            let corner = ((x - half) as i32, (y - half) as i32);
            copy(sprite, corner, &mut self.image, self.width);
        }
    }

    /// Replaces the canvas's content with the image.
    pub(super) fn show(&self, context: &CanvasRenderingContext2d) {
        show_image(context, &self.image, self.width);
    }
}

/// Splits a coordinate into a whole pixel and the nearest subpixel position.
fn split(length: f64) -> (f64, u8) {
    let nearest = (length * f64::from(SUBPIXELS)).round();
    let whole = (nearest / f64::from(SUBPIXELS)).floor();
    #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "a remainder below SUBPIXELS")]
    let place = (nearest - whole * f64::from(SUBPIXELS)) as u8;
    (whole, place)
}

fn subpixel_offset(place: u8) -> f64 {
    f64::from(place) / f64::from(SUBPIXELS)
}

/// Copies a sprite into an image, clipped to its bounds.
fn copy(sprite: &Sprite, (left, top): (i32, i32), image: &mut [Pixel], width: usize) {
    // The number of columns or rows that lie left of or above the image.
    let skipped = |corner: i32| usize::try_from(-corner).unwrap_or(0);
    let first = |corner: i32| usize::try_from(corner).unwrap_or(0);
    let length = (sprite.side.saturating_sub(skipped(left))).min(width.saturating_sub(first(left)));
    if length == 0 {
        return;
    }
    let rows = sprite.pixels.chunks_exact(sprite.side).skip(skipped(top));
    for (row, below) in rows.zip(image.chunks_exact_mut(width).skip(first(top))) {
        let from = skipped(left);
        let to = first(left);
        for (upper, lower) in row[from..from + length].iter().zip(&mut below[to..to + length]) {
            blend(*upper, lower);
        }
    }
}

/// Alpha-blends one pixel over another.
fn blend(upper: Pixel, lower: &mut Pixel) {
    if upper[3] == u8::MAX || lower[3] == 0 && upper[3] > 0 {
        *lower = upper;
    } else if upper[3] > 0 {
        let alpha = u16::from(upper[3]);
        // The sum is at most 255 × 255 and fits. The larger of the two alphas is a close enough result at an edge.
        for channel in 0..3 {
            let sum = u16::from(upper[channel]) * alpha + u16::from(lower[channel]) * (255 - alpha);
            lower[channel] = u8::try_from(sum / 255).unwrap_or(u8::MAX);
        }
        lower[3] = lower[3].max(upper[3]);
    }
}

/// Rasterises one dot. Returns `None` if the browser provides no pixel data.
fn paint(palette: &Palette, kind: Kind, pixel_ratio: f64, half: f64, middle: Point) -> Option<Sprite> {
    #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "a dot has few pixels")]
    // One extra pixel allows for the subpixel offset.
    let side = (2.0 * half) as u32 + 1;
    let tone = palette.fill.get(kind.tone)?;
    let pixels = rasterise(side, &|context| {
        // These calls fail only for invalid numbers. The canvas is new, so there is no transform to reset.
        let _ = context.translate(middle.x, middle.y);
        let _ = context.scale(pixel_ratio, pixel_ratio);
        let ink: &RawContext = context.unchecked_ref();
        context.begin_path();
        circle(context, 0.0, 0.0, Mark::DOT_RADIUS - Mark::DOT_OUTLINE / 2.0);
        ink.set_fill(if kind.is_filled { tone } else { palette.colour(Ink::Card) });
        ink.set_stroke(tone);
        context.set_line_width(Mark::DOT_OUTLINE);
        context.fill();
        context.stroke();
    })?;
    Some(Sprite { side: side as usize, pixels })
}

#[cfg(test)]
mod tests {
    use super::{CLEAR, Pixel, Sprite, blend, copy, split, subpixel_offset};

    #[test]
    fn subpixel_error_is_at_most_a_quarter_pixel() {
        for hundredths in -300..300 {
            let length = f64::from(hundredths) / 100.0;
            let (whole, place) = split(length);
            let away = whole + subpixel_offset(place) - length;
            assert!(away.abs() <= 0.251, "{length}: {whole} and {place}");
            assert!(whole.fract().abs() < f64::EPSILON, "{length}: {whole}");
        }
    }

    #[test]
    fn sprites_are_clipped_to_the_image() {
        const INK: Pixel = [1, 2, 3, 255];
        let sprite = Sprite { side: 3, pixels: vec![INK; 9] };
        let corners = [((0, 0), 9), ((-1, 0), 6), ((0, -2), 3), ((3, 2), 2), ((4, 0), 0), ((-3, 0), 0), ((0, 9), 0)];
        for (corner, expected) in corners {
            let mut image = [CLEAR; 4 * 4];
            copy(&sprite, corner, &mut image, 4);
            assert_eq!(image.iter().filter(|pixel| **pixel == INK).count(), expected, "{corner:?}");
        }
    }

    #[test]
    fn pixels_blend_by_the_upper_alpha() {
        let mixed = |upper: Pixel, mut lower: Pixel| {
            blend(upper, &mut lower);
            lower
        };
        assert_eq!(mixed(CLEAR, [9, 9, 9, 255]), [9, 9, 9, 255]);
        assert_eq!(mixed([1, 2, 3, 255], [9, 9, 9, 255]), [1, 2, 3, 255]);
        assert_eq!(mixed([1, 2, 3, 7], CLEAR), [1, 2, 3, 7]);
        assert_eq!(mixed([200, 0, 0, 51], [100, 250, 0, 255]), [120, 200, 0, 255]);
    }
}
