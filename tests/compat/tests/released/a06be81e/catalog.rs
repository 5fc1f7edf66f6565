//! The public items of `consistory-catalog`.

paths!(consistory_catalog: Card QUESTIONS TOOLS replace_text);

use consistory_catalog as api;

fn root() {
    fields!(api::Card: id address source);
    methods!(api::Card: title summary);
    variants!(api::HitKind: Question Tool);
}
