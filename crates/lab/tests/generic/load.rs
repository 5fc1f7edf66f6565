//! Under continuous client load, the message rate does not grow over time.

use consistory_kernel::MS;
use consistory_session::{Command, open_scenario};

#[test]
fn messages_do_not_multiply_under_load() {
    for spec in crate::specs() {
        let busy = |client| format!("workload c{client} write=1 keys=3 think=1ms..2ms\n");
        let clients: String = (1..=3).map(busy).collect();
        let text = format!("protocol {}\nset clients=3 latency=const:1ms\n{clients}", spec.id);
        if !spec.forms.iter().any(|form| form.starts_with("write")) {
            continue;
        }
        let mut session = open_scenario(&text).expect(spec.id).session;
        let mut sent_by = |time| {
            session.apply(Command::Advance { to: time * MS }).expect("time passes");
            session.counters().messages
        };
        let [first, second, third, fourth] = [500, 1_500, 3_000, 4_000].map(&mut sent_by);
        let (early, late) = (second - first, fourth - third);
        assert!(late <= 2 * early, "{}: {early} messages a second at first, then {late}", spec.id);
    }
}
