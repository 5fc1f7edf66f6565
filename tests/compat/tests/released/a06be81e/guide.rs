//! The public items of `consistory-guide`.

use consistory_guide as api;

fn root() {
    fields!(api::Advice: outcomes evidence best rejections impossibility replicas);
    fields!(api::Evidence: tested trial seed passed);
    methods!(api::Evidence: comparison_text);
    exact_variants!(api::Measure: Unanswered Explained(0) Broken Latency Bytes Messages Own(0) So(0));
    all_fields!(api::Outcome: name bar value shown is_met);
    exact_variants!(api::Rejection: Fails(0) Beaten(0) NoCheaper);
    all_fields!(api::Requirements: topic needs);
    methods!(api::Requirements: advise);
    methods!(api::Requirements: wanted advice);
    methods!(api::Requirements: parse text required unmet recommend);
    exact_variants!(api::Threshold: None Yes AtMost(0) AtLeast(0));
    fields!(api::Topic: id name candidates trials);
    methods!(api::Topic: contest);
    methods!(api::Topic: simulate);
    methods!(api::Topic: caveat comparison_text measure);
    fields!(api::Trial: name);
}
