//! Vector clocks over a precedence graph, for constant-time reachability queries.

use super::graph::Graph;

/// Maximum total number of clock entries, to bound memory.
const NUMBERS_MAX: usize = 100_000_000;

/// A subsequence of the operations of one chain.
#[derive(Clone, Debug, Default)]
pub(super) struct Row {
    operations: Vec<usize>,
    /// For each position in the chain, how many of these operations are at or before it. Ends at the last of them.
    counts: Vec<u32>,
}

impl Row {
    /// Returns the first operation.
    pub(super) fn first(&self) -> Option<usize> {
        self.operations.first().copied()
    }

    /// Returns the operations up to a position in the chain.
    fn until(&self, place: u32) -> &[usize] {
        let count = self.counts.get(place as usize).map_or(self.operations.len(), |count| *count as usize);
        &self.operations[..count]
    }
}

/// A graph with a vector clock for each operation.
#[derive(Clone, Debug)]
pub(super) struct Clocks {
    pub(super) graph: Graph,
    lines: usize,
    /// Each operation's chain and its 1-based position there. A chain is a totally ordered sequence of operations.
    at: Vec<(usize, u32)>,
    /// The vector clock of each node: the length of each chain's prefix that precedes it, itself included.
    known: Vec<u32>,
}

impl Clocks {
    /// Creates clocks with one chain per process. An operation with an unknown outcome, given as `None`, gets its own
    /// chain. Returns `None` if the clocks would be too large.
    pub(super) fn of(graph: Graph, processes: impl Iterator<Item = Option<usize>> + Clone) -> Option<Self> {
        let mut lengths = vec![0; processes.clone().flatten().map(|process| process + 1).max().unwrap_or(0)];
        let at = processes.map(|process| {
            let line = process.unwrap_or(lengths.len());
            if line == lengths.len() {
                lengths.push(0);
            }
            lengths[line] += 1;
            (line, lengths[line])
        });
        let at = at.collect();
        let lines = lengths.len();
        let is_small = graph.nodes().checked_mul(lines).is_some_and(|numbers| numbers <= NUMBERS_MAX);
        is_small.then_some(Self { graph, lines, at, known: Vec::new() })
    }

    /// Returns the chain of an operation.
    pub(super) fn line(&self, operation: usize) -> usize {
        self.at[operation].0
    }

    /// Recomputes the clocks from the graph. Returns the operations of a cycle as the error.
    pub(super) fn count(&mut self) -> Result<(), Vec<usize>> {
        let lines = self.lines;
        let mut clocks = std::mem::take(&mut self.known);
        clocks.clear();
        clocks.resize(lines * self.graph.nodes(), 0);
        for (operation, (line, place)) in self.at.iter().enumerate() {
            clocks[operation * lines + line] = *place;
        }
        self.graph.order_telling(|first, second| {
            for line in 0..lines {
                let known = clocks[first * lines + line];
                let also = &mut clocks[second * lines + line];
                *also = known.max(*also);
            }
        })?;
        self.known = clocks;
        Ok(())
    }

    /// Returns whether `first` precedes or equals `second`, as of the last [`Self::recompute`].
    pub(super) fn comes_before(&self, first: usize, second: usize) -> bool {
        let (line, place) = self.at[first];
        self.known[second * self.lines + line] >= place
    }

    /// Returns the last operation in `row` that strictly precedes `other`.
    pub(super) fn last_before(&self, row: &Row, other: usize) -> Option<usize> {
        let known = self.known[other * self.lines + self.line(row.first()?)];
        row.until(known).iter().rev().copied().find(|operation| *operation != other)
    }

    /// Appends an operation to a row of its chain.
    pub(super) fn put(&self, operation: usize, row: &mut Row) {
        let count = row.counts.last().copied().unwrap_or(0);
        row.counts.resize(self.at[operation].1 as usize, count);
        row.counts.push(count + 1);
        row.operations.push(operation);
    }
}
