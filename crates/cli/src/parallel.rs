//! Processes seeds on all cores and delivers the results in seed order.

use std::thread;

/// Number of seeds processed in parallel before their results are delivered.
const BATCH: u64 = 512;

/// Runs `work` for every seed, and passes the results to `take` in seed order. Stops at the first error from `take`.
pub(crate) fn for_each_in_order<S: Copy + Sync, T: Send, E>(
    seeds: impl Iterator<Item = S>,
    work: impl Fn(S) -> T + Sync,
    mut take: impl FnMut(T) -> Result<(), E>,
) -> Result<(), E> {
    let cores = thread::available_parallelism().map_or(1, usize::from);
    let mut seeds = seeds.peekable();
    while seeds.peek().is_some() {
        let batch: Vec<S> = (0..BATCH).map_while(|_| seeds.next()).collect();
        let share = batch.len().div_ceil(cores);
        let results: Vec<T> = thread::scope(|scope| {
            let work = &work;
            let begin = |seeds| scope.spawn(move || -> Vec<T> { <[S]>::iter(seeds).map(|seed| work(*seed)).collect() });
            let workers: Vec<_> = batch.chunks(share.max(1)).map(begin).collect();
            let join = |worker: thread::ScopedJoinHandle<'_, Vec<T>>| {
                worker.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic))
            };
            workers.into_iter().flat_map(join).collect()
        });
        results.into_iter().try_for_each(&mut take)?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::for_each_in_order;

    #[test]
    fn results_arrive_in_seed_order_until_an_error() {
        let mut taken = Vec::new();
        let ended = for_each_in_order(
            1..=2_000,
            |seed| seed * 2,
            |double| {
                taken.push(double);
                if double == 1_800 { Err("enough") } else { Ok(()) }
            },
        );
        assert_eq!(ended, Err("enough"));
        assert!(taken.iter().copied().eq((1..=900).map(|seed| seed * 2)));
    }
}
