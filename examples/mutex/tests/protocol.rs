//! The generic tests, and the algorithm's message count.

use consistory_protocol_api::blocks::why::alive;
use consistory_protocol_api::kernel::MS;
use consistory_protocol_api::testing::Run;
use mutex::Mutex;

consistory_conformance::generic_tests!(mutex::SPEC, "src");

#[test]
fn an_entry_costs_a_request_and_a_reply_per_other_node() {
    for nodes in 1..=7 {
        let mut run = Run::<Mutex>::with(|setup| setup.nodes = nodes);
        run.run_for(10_000 * MS);
        // A request that is still waiting has sent only some of its messages. So run on, a millisecond at a time:
        // `any` stops at the first moment at which no node has a request.
        let is_settled = (0..10_000).any(|_| {
            run.run_for(MS);
            alive(&run.world).all(|(_, node)| node.request.is_none())
        });
        let entries: u32 = alive(&run.world).map(|(_, node)| node.durable.entries).sum();
        // Even a single node enters 9 times in 10 s, since it idles for at most 1 s and holds the lock for 40 ms.
        let entries_min = 9;
        assert!(is_settled && entries >= entries_min);
        assert_eq!(run.world.counters().messages, u64::from(entries) * 2 * u64::from(nodes - 1));
    }
}
