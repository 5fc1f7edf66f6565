//! Encodes pictures as a looping GIF. A frame stores only the pixels that changed, and identical pictures share a frame.

use gif::{Encoder, EncodingError, Frame, Repeat};
use std::collections::HashMap;

/// The side of the smallest square that counts as a filled area, in pixels. Lines and letters are thinner.
const AREA_SIDE: usize = 3;

/// Red, green, blue and alpha. Pictures are opaque.
type Rgba = [u8; 4];

/// A GIF under construction.
pub(super) struct GifEncoder {
    width: u16,
    height: u16,
    palette: Palette,
    previous: Vec<u8>,
    /// The palette index that each pixel shows after the last frame.
    shown: Vec<u8>,
    /// The compressed frames. They are written last, because the palette precedes them in the file.
    frames: Vec<Frame<'static>>,
}

/// A pixel that a frame sets.
struct Change {
    x: u16,
    y: u16,
    index: u8,
}

impl GifEncoder {
    /// Starts a GIF of the given size in pixels.
    pub(super) fn new(width: u16, height: u16) -> Self {
        let shown = vec![TRANSPARENT; usize::from(width) * usize::from(height)];
        Self { width, height, palette: Palette::new(), previous: Vec::new(), shown, frames: Vec::new() }
    }

    /// Appends a picture of the GIF's size, given as rows of [`Rgba`], and shows it for `delay` hundredths of a second.
    pub(super) fn push(&mut self, picture: Vec<u8>, delay: u16) {
        let changes = self.changes(picture.as_chunks().0);
        self.previous = picture;
        if let Some(frame) = frame(&changes) {
            self.frames.push(frame);
        }
        if let Some(last) = self.frames.last_mut() {
            last.delay = last.delay.saturating_add(delay);
        }
    }

    /// Returns the file's bytes.
    pub(super) fn finish(self) -> Result<Vec<u8>, EncodingError> {
        let mut encoder = Encoder::new(Vec::new(), self.width, self.height, self.palette.colours.as_flattened())?;
        encoder.set_repeat(Repeat::Infinite)?;
        self.frames.iter().try_for_each(|frame| encoder.write_lzw_pre_encoded_frame(frame))?;
        encoder.into_inner()
    }

    /// Returns the pixels whose palette index differs from the one shown, row by row.
    fn changes(&mut self, pixels: &[Rgba]) -> Vec<Change> {
        let width = usize::from(self.width);
        let offset_of = |x: u16, y: u16| usize::from(y) * width + usize::from(x);
        let mut old_rows = self.previous.as_chunks::<4>().0.chunks_exact(width);
        let mut differing = Vec::new();
        for (y, row) in (0..self.height).zip(pixels.chunks_exact(width)) {
            let old_row = old_rows.next().unwrap_or_default();
            if row != old_row {
                let columns = (0..self.width).filter(|x| row.get(usize::from(*x)) != old_row.get(usize::from(*x)));
                differing.extend(columns.map(|x| (x, y)));
            }
        }
        // Areas come first, so that the blends at their edges can use their colours.
        for offset in differing.iter().map(|(x, y)| offset_of(*x, *y)) {
            if is_corner_of_area(pixels, width, offset) {
                self.palette.add_exact(rgb(pixels[offset]));
            }
        }
        let change = |(x, y)| {
            let index = self.palette.index_of(rgb(pixels[offset_of(x, y)]));
            (std::mem::replace(&mut self.shown[offset_of(x, y)], index) != index).then_some(Change { x, y, index })
        };
        differing.into_iter().filter_map(change).collect()
    }
}

fn rgb([red, green, blue, _]: Rgba) -> Rgb {
    [red, green, blue]
}

/// Returns whether a pixel is the top left corner of a square of one colour.
fn is_corner_of_area(pixels: &[Rgba], width: usize, offset: usize) -> bool {
    let side = [pixels[offset]; AREA_SIDE];
    let mut starts = (0..AREA_SIDE).map(|row| offset + row * width);
    starts.all(|start| pixels.get(start..start + AREA_SIDE) == Some(&side))
}

/// Returns the smallest frame that contains the changes, compressed, or `None` if there are none.
fn frame(changes: &[Change]) -> Option<Frame<'static>> {
    let columns = || changes.iter().map(|change| change.x);
    let (left, top) = (columns().min()?, changes.first()?.y);
    let (width, height) = (columns().max()? - left + 1, changes.last()?.y - top + 1);
    let mut indices = vec![TRANSPARENT; usize::from(width) * usize::from(height)];
    for Change { x, y, index } in changes {
        indices[usize::from(y - top) * usize::from(width) + usize::from(x - left)] = *index;
    }
    let (buffer, transparent) = (indices.into(), Some(TRANSPARENT));
    let mut frame = Frame { left, top, width, height, buffer, transparent, ..Frame::default() };
    frame.make_lzw_pre_encoded();
    // The encoder reserves half a byte per pixel, which would add up to hundreds of megabytes.
    frame.buffer.to_mut().shrink_to_fit();
    Some(frame)
}

/// Red, green and blue.
type Rgb = [u8; 3];

/// The index of a pixel that keeps the colour of the previous frame.
const TRANSPARENT: u8 = 0;

/// The size from which blends are no longer added. The rest is reserved for areas that appear later.
const BLENDS_MAX: usize = 176;
/// The greatest squared distance at which a blend is replaced by an existing colour. Fewer blends give smaller files.
const BLEND_TOLERANCE: u32 = 3 * 20 * 20;

/// The up to 255 colours that all frames share. An index never changes its colour.
///
/// A general quantiser needs every frame in advance and shifts flat colours. This palette instead grows as the frames
/// arrive: the few colours of filled areas are kept exactly, and the many blends at their edges are approximated.
struct Palette {
    /// The colours by index. That of [`TRANSPARENT`] is unused.
    colours: Vec<Rgb>,
    /// The index of each colour that has been looked up.
    indices: HashMap<Rgb, u8>,
}

impl Palette {
    fn new() -> Self {
        Self { colours: vec![Rgb::default()], indices: HashMap::new() }
    }

    /// Adds the colour of a filled area, if it is new and there is room.
    fn add_exact(&mut self, colour: Rgb) {
        if self.indices.get(&colour).is_none_or(|index| self.colours[usize::from(*index)] != colour) {
            self.add(colour);
        }
    }

    /// Returns the index of a colour or of a similar one.
    fn index_of(&mut self, colour: Rgb) -> u8 {
        if let Some(index) = self.indices.get(&colour) {
            return *index;
        }
        let known = (0..=u8::MAX).zip(&self.colours).skip(1);
        let nearest = known.map(|(index, other)| (distance(colour, *other), index)).min();
        let (error, index) = nearest.unwrap_or((u32::MAX, TRANSPARENT));
        let is_added = error > BLEND_TOLERANCE && self.colours.len() < BLENDS_MAX;
        let index = is_added.then(|| self.add(colour)).flatten().unwrap_or(index);
        self.indices.insert(colour, index);
        index
    }

    /// Appends a colour and returns its index, or `None` if the palette is full.
    fn add(&mut self, colour: Rgb) -> Option<u8> {
        let index = u8::try_from(self.colours.len()).ok()?;
        self.colours.push(colour);
        self.indices.insert(colour, index);
        Some(index)
    }
}

/// Returns the squared distance between two colours.
fn distance(one: Rgb, other: Rgb) -> u32 {
    one.into_iter().zip(other).map(|(left, right)| u32::from(left.abs_diff(right)).pow(2)).sum()
}

#[cfg(test)]
mod tests {
    use super::{GifEncoder, Rgba};
    use gif::{ColorOutput, DecodeOptions, Frame};

    const SIDE: u16 = 32;
    const PAPER: Rgba = [250, 249, 246, 255];

    /// Returns a picture with a square of side 4.
    fn square(left: u16, top: u16, colour: Rgba) -> Vec<u8> {
        let is_inside = |x, y| (left..left + 4).contains(&x) && (top..top + 4).contains(&y);
        let row = |y| (0..SIDE).flat_map(move |x| if is_inside(x, y) { colour } else { PAPER });
        (0..SIDE).flat_map(row).collect()
    }

    /// Encodes pictures with a delay of 4 each, and decodes the file.
    fn round_trip(pictures: Vec<Vec<u8>>) -> Vec<Frame<'static>> {
        let mut encoder = GifEncoder::new(SIDE, SIDE);
        for picture in pictures {
            encoder.push(picture, 4);
        }
        let file = encoder.finish().expect("a valid size");
        let mut options = DecodeOptions::new();
        options.set_color_output(ColorOutput::RGBA);
        let frames = options.read_info(file.as_slice()).expect("a GIF").into_iter();
        frames.map(|frame| frame.expect("a valid frame")).collect()
    }

    #[test]
    fn frames_hold_only_changes_and_identical_pictures_are_merged() {
        let red = [200, 0, 0, 255];
        let frames = round_trip(vec![square(2, 3, red), square(2, 3, red), square(3, 3, red)]);
        let shapes: Vec<_> = frames.iter().map(|one| [one.left, one.top, one.width, one.height, one.delay]).collect();
        assert_eq!(shapes, [[0, 0, SIDE, SIDE, 8], [2, 3, 5, 4, 4]]);
        assert_eq!(*frames[0].buffer, square(2, 3, red));
        let row = &frames[1].buffer.as_chunks::<4>().0[..5];
        assert_eq!((row[0], row[1][3], row[4]), (PAPER, 0, red), "the square's middle is transparent");
    }

    #[test]
    fn a_late_area_keeps_its_colour_after_more_blends_than_a_palette_holds() {
        let levels = || (0..=u8::MAX).step_by(17);
        let blends =
            levels().flat_map(|red| levels().flat_map(move |green| levels().map(move |blue| [red, green, blue])));
        let noise = blends.step_by(4).flat_map(|[red, green, blue]| [red, green, blue, 255]).collect();
        let tint = [247, 246, 240, 255];
        let frames = round_trip(vec![noise, square(0, 0, tint)]);
        assert_eq!(*frames[1].buffer, square(0, 0, tint));
    }
}
