//! Random SQL on a table with integer keys, with compound conditions. The project's SQL parser translates it into the
//! simulator's own syntax.
//!
//! The draws are weighted in two ways. A `match` arm with a wider range is more likely, and so is an option that `pick`
//! is given several times.

use crate::Engine;
use crate::schedule::Random;
use consistory_sql::Script;

/// The statement that creates the table on the server.
pub(crate) const SERVER_TABLE: &str = "create table numbers (k int primary key, v bigint)";
/// The statement that creates the same table in the simulator's syntax: the key `k` is an integer, and `v` is the
/// value.
pub(crate) const SIMULATOR_TABLE: &str = "create numbers k int v";
/// These keys sort differently as integers and as texts.
const KEYS: [&str; 5] = ["-1", "2", "3", "10", "11"];
const COMPARISONS: [&str; 6] = ["<", "<=", ">", ">=", "=", "<>"];

impl Random {
    /// Translates `sql`. Returns the statement first in the simulator's syntax, and then in the server's. A write gets
    /// a `RETURNING` clause where needed, so that both sides report the changed rows.
    pub(crate) fn translated(&self, sql: &str) -> (String, String) {
        let script = Script::read(&format!("{SERVER_TABLE};\nT1: {sql}"), consistory_sql::Engine::Postgres).expect(sql);
        let is_write = ["insert", "update", "delete"].iter().any(|verb| sql.starts_with(verb));
        let operation = script.statements()[0].operation.clone();
        if is_write { (format!("{operation} RETURNING *"), self.returning(sql)) } else { (operation, sql.to_owned()) }
    }

    /// Draws a statement on the table `numbers`, and returns it in the same two forms as [`Self::translated`].
    pub(crate) fn integer_key_statement(&mut self) -> (String, String) {
        let filter = match self.engine {
            // `k > -100` holds for every row. It makes the server scan the index, in key order.
            Engine::Postgres => format!("k > -100 and ({})", self.predicate()),
            Engine::MySql => self.predicate(),
        };
        let sql = match self.below(14) {
            0..=5 => {
                let lock = self.pick(&["", "", "", " for share", " for update"]);
                format!("select * from numbers where {filter} order by k{lock}")
            }
            6..=9 => format!(
                "update numbers set v = {} where {filter}",
                self.pick(&["v + 1", "v - 7", "1 - v * 2", "v + k"])
            ),
            10 => format!("delete from numbers where {filter}"),
            11 => format!("insert into numbers values {}", self.row()),
            12 => format!("insert into numbers values {}, {}", self.row(), self.row()),
            _ => format!("set transaction isolation level {}", self.pick(&["repeatable read", "serializable"])),
        };
        self.translated(&sql)
    }

    fn row(&mut self) -> String {
        format!("({}, {})", self.pick(&KEYS), self.below(40))
    }

    fn predicate(&mut self) -> String {
        match self.below(8) {
            0 => format!("{} and {}", self.comparison(), self.comparison()),
            1 => format!("{} or {}", self.comparison(), self.comparison()),
            2 => format!("not ({})", self.comparison()),
            _ => self.comparison(),
        }
    }

    fn comparison(&mut self) -> String {
        let key = self.pick(&KEYS);
        match self.below(10) {
            0..=1 => format!("k = {key}"),
            2..=3 => format!("k {} {key}", self.pick(&COMPARISONS)),
            4..=5 => format!("k in ({key}, {})", self.pick(&KEYS)),
            6 => format!("k between {key} and 10"),
            // Divisibility by 2 or 3.
            7 => format!("{} % {} = 0", self.pick(&["k", "v", "v"]), 2 + self.below(2)),
            // The second value is 19, 20 or 21.
            8 => format!("v in (10, {})", 19 + self.below(3)),
            // A comparison with 0, 10, 20 or 30.
            _ => format!("v {} {}", self.pick(&COMPARISONS), 10 * self.below(4)),
        }
    }
}
