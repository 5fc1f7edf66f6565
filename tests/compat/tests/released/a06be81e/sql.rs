//! The public items of `consistory-sql`.

paths!(consistory_sql: Engine Script Statement WORDS prompt results);
paths!(consistory_sql::prompt: History Recall Submission next_stop read);
paths!(consistory_sql::results: Console Entry Response console describe until);

use consistory_sql as api;

fn prompt() {
    methods!(api::prompt::History: push previous next);
    exact_variants!(api::prompt::Submission: Statements(0) Run(0));
}

fn root() {
    variants!(api::Engine: Postgres MySql);
    methods!(api::Engine: of default_level);
    methods!(api::Script: read statements time_of open);
    fields!(api::Statement: client line text operation);
}
