//! The public items of `consistory-protocols`.

paths!(consistory_protocols::acknowledged: Effect);
paths!(consistory_protocols::api: key_settings);
paths!(consistory_protocols::api::scenarios: OPEN_ENDED RINGS);
paths!(consistory_protocols::applied: digest_of);
paths!(consistory_protocols::descriptors: outbox);
paths!(consistory_protocols::descriptors::outbox: ANSWERS ID INSPECTOR SPEC);
paths!(consistory_protocols::figures: condition parse_counts);
paths!(consistory_protocols::hashing: is_below_load_bound);
paths!(consistory_protocols::looks: MessageNames);
paths!(consistory_protocols::numbers: partition_point);
paths!(consistory_protocols::picture: percent_text);
paths!(consistory_protocols::replicated_log: minority_from);
paths!(consistory_protocols::scenarios: OPEN_ENDED RINGS);
