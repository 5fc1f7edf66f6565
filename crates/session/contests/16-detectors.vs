# One node receives every message late, then another crashes. Compare false positives and detection time.
versus heartbeats, swim suspicion=1, swim suspicion=1 lifeguard=on
set nodes=5 seed=1
at 0ms latency n1 -> n3 500ms
at 0ms latency n2 -> n3 500ms
at 0ms latency n4 -> n3 500ms
at 0ms latency n5 -> n3 500ms
at 1.5s crash n5
run 2.5s
