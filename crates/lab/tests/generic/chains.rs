//! Reproduces the throughput of a chain of three servers in Figure 4 of van Renesse and Schneider 2004.

use consistory_lab::{Sweep, sample};
use consistory_session::{Overrides, Source};

#[test]
fn throughput_is_as_published() {
    for (updates, published) in [(3, 183.0), (9, 157.0), (30, 66.0)] {
        let workload = |client| format!("workload c{client} read={} write={updates} think=0ms", 100 - updates);
        let text = format!(
            "protocol chain-replication\nset nodes=4 clients=25 latency=const:1ms client_retry=10s client_give_up=10s\n\
             set query_time=5ms update_time=50ms apply_time=20ms\n{}\nrun 100s\n",
            (1..=25).map(workload).collect::<Vec<_>>().join("\n")
        );
        let metrics = ["operations_ok".to_owned()];
        let mut sweep = Sweep::new(&metrics);
        for seed in 1..=5 {
            sweep.add(&sample(Source::Text(&text), &Overrides::default(), seed, &metrics).expect("valid scenario"));
        }
        let measured = sweep.pools[0].1.summary().expect("every run defines it").mean / 100.0;
        assert!((measured / published - 1.0).abs() < 0.05, "{measured} requests a second at {updates} % updates");
    }
}
