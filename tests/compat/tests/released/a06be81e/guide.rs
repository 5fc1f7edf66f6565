//! The public items of `consistory-guide`.

use consistory_guide as api;

fn root() {
    fields!(api::Advice: outcomes evidence best rejections impossibility replicas);
    fields!(api::Evidence: tested trial seed passed);
    methods!(api::Evidence: comparison_text);
    all_fields!(api::Requirements: topic needs);
    methods!(api::Requirements: advise);
    methods!(api::Requirements: wanted advice);
    methods!(api::Requirements: parse text required unmet recommend);
    fields!(api::Topic: id name candidates trials);
    methods!(api::Topic: contest);
    methods!(api::Topic: simulate);
    methods!(api::Topic: caveat comparison_text measure);
    fields!(api::Trial: name);
}
