//! The public items of `consistory-experiments`.

paths!(consistory_experiments: Arrow Pick PublishedRow TranslateTo);

use consistory_experiments as api;

fn root() {
    methods!(api::Arrow: of_key);
    fields!(api::Cell: pick);
    methods!(api::Picture: neighbour);
    methods!(api::Publication: rows);
    fields!(api::PublishedRow: name scenario values);
    fields!(api::Report: extremes);
    methods!(api::Table: neighbour cells_with_runs);
    fields!(api::Target: pick);
}

fn experiment_members<T: api::Experiment>() {
    methods!(T: open_explained);
}
