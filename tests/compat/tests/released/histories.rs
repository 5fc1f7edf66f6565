//! The public paths of `consistory-histories` in the first release.

paths!(consistory_histories: BYTES_MAX Breach Fault Format Mistake OPERATIONS_MAX PassedOver Place Reader Reading
    Recorded Sentence Subject Terms WORDS read refuse_too_large typed_value);
paths!(consistory_histories::Format: Edn Json Table);
paths!(consistory_histories::Subject: Bank Of);

use consistory_histories as api;

fn root() {
    fields!(api::Breach: reads told);
    methods!(api::Terms: beginning_with breach);
    fields!(api::Terms: accounts total may_be_negative);
    fields!(api::Mistake: place sentence);
    fields!(api::Place: line column);
    methods!(api::Reader: new go_on finish);
    fields!(api::Sentence: key args);
    methods!(api::Subject: all id of_id object);
    methods!(api::Reading: of);
    fields!(api::Reading: name format subject initial most most_bytes);
    methods!(api::Recorded: process);
    fields!(api::Recorded: subject history initial processes passed_over notes faults is_timed);
    fields!(api::PassedOver: count first reason);
    fields!(api::Fault: what from until);
}
