//! The public items of `consistory-links`.

use consistory_links as api;

fn payload() {
    all_fields!(api::payload::ViewState: panel speed);
}
