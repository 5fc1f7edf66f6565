//! Writes lines to a child process and reads lines from it, and measures the backlog in each direction.

use consistory_programs::LINE_BYTES_MAX;
use std::io::{self, BufRead, BufReader, BufWriter, PipeWriter, Read, Write};
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::mpsc::{Sender, channel};
use std::time::Instant;

const BYTE_ORDER_MARK: char = '\u{FEFF}';

/// The standard input of a process. A separate thread writes to it, so that a process which stops reading does not
/// hold up the input of the other processes.
pub(super) struct Input {
    lines: Sender<String>,
    waiting_bytes: Arc<AtomicUsize>,
}

impl Input {
    pub(super) fn new(pipe: PipeWriter) -> io::Result<Self> {
        let (lines, waiting) = channel::<String>();
        let waiting_bytes = Arc::<AtomicUsize>::default();
        let input = Self { lines, waiting_bytes: waiting_bytes.clone() };
        let mut pipe = BufWriter::new(pipe);
        std::thread::Builder::new().spawn(move || {
            // Write errors are ignored: a process that has closed its input is reported when it exits or fails to
            // respond.
            for line in waiting {
                let _ = pipe.write_all(line.as_bytes());
                let waiting_before = waiting_bytes.fetch_sub(line.len(), Ordering::Relaxed);
                let is_queue_empty = waiting_before == line.len();
                if is_queue_empty {
                    let _ = pipe.flush();
                }
            }
        })?;
        Ok(input)
    }

    pub(super) fn write(&self, line: &str) {
        let line = [line, "\n"].concat();
        self.waiting_bytes.fetch_add(line.len(), Ordering::Relaxed);
        self.lines.send(line).expect("the thread runs as long as there is a sender");
    }

    /// Returns the total size of the lines that are still queued for the pipe.
    pub(super) fn waiting_bytes(&self) -> usize {
        self.waiting_bytes.load(Ordering::Relaxed)
    }
}

/// Reads from a pipe, and estimates when the data arrived in the pipe.
struct Timed<R> {
    pipe: R,
    /// The estimated arrival time of the data of the last read.
    arrived_at: Instant,
    /// Whether the last read filled its buffer. If so, more data is probably waiting in the pipe.
    has_backlog: bool,
}

impl<R: Read> Read for Timed<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let start = Instant::now();
        let length = self.pipe.read(buffer)?;
        self.arrived_at = if self.has_backlog {
            // This data was probably already in the pipe during the previous read. In that case this read took almost
            // no time, and the estimate stays the same. If the read had to wait, the estimate moves by the time waited.
            self.arrived_at + start.elapsed()
        } else {
            Instant::now()
        };
        self.has_backlog = length == buffer.len();
        Ok(length)
    }
}

/// Reads the lines that are not blank, each with an estimate of when it began to wait in the pipe. A line that is too
/// long is returned in pieces that are slightly longer than [`LINE_BYTES_MAX`].
pub(super) fn read_lines(pipe: impl Read) -> impl Iterator<Item = (String, Instant)> {
    let mut reader = BufReader::new(Timed { pipe, arrived_at: Instant::now(), has_backlog: false });
    let read = move || {
        let mut bytes = Vec::new();
        let limit = (LINE_BYTES_MAX + "\r\n".len()) as u64;
        let length = reader.by_ref().take(limit).read_until(b'\n', &mut bytes).ok()?;
        let line = String::from_utf8_lossy(&bytes);
        let line = line.trim_start_matches(BYTE_ORDER_MARK).trim_end_matches(['\r', '\n']);
        (length > 0).then(|| (line.to_owned(), reader.get_ref().arrived_at))
    };
    std::iter::from_fn(read).filter(|(line, _)| !line.trim().is_empty())
}
