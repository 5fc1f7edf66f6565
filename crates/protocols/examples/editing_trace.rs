//! Replays a recorded editing trace on the RGA text CRDT, and checks the result against the trace's final text.
//!
//! Reads a sequential trace from <https://github.com/josephg/editing-traces> on standard input.

use consistory_kernel::ProcessId;
use consistory_protocols::convergence::crdt_text::Rga;
use serde_json::Value;
use std::error::Error;
use std::time::Instant;

fn main() -> Result<(), Box<dyn Error>> {
    let trace: Value = serde_json::from_reader(std::io::stdin().lock())?;
    let mut edits: Vec<(usize, usize, String)> = vec![(0, 0, trace["startContent"].as_str().unwrap_or("").to_owned())];
    for transaction in trace["txns"].as_array().ok_or("the trace has no `txns`")? {
        edits.append(&mut serde_json::from_value(transaction["patches"].clone())?);
    }
    let (mut text, started) = (Rga::default(), Instant::now());
    for (position, deleted, inserted) in &edits {
        for element in text.prepare_delete(*position, *deleted) {
            text.integrate(element);
        }
        for element in text.prepare_insert(ProcessId(0), *position, inserted) {
            text.integrate(element);
        }
    }
    println!("{} edits in {:.1?}", edits.len() - 1, started.elapsed());
    if text.text() == trace["endContent"] { Ok(()) } else { Err("the text is not the trace's own".into()) }
}
