//! The rows that a statement selects, and the ranges of an index that each engine scans to find them.

use crate::isolation::Engine;
use crate::isolation::catalog::{Index, Table, bits, has_bit};
use crate::isolation::key::{IndexId, Key, Range, complement, intersection, is_in, union};
use crate::isolation::language::{Expression, Operator, Value};
use crate::isolation::store::Row;
use consistory_kernel::Map;

/// Limits the number of ranges when a scan searches by several columns of an index. If a further column would lead to
/// more ranges than this, the scan does not use that column.
const RANGES_MAX: usize = 256;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Filter {
    /// The keys that a statement such as `read a..m` names. For SQL, this is the whole table.
    keys: Range,
    pub(crate) condition: Option<Expression>,
    /// The parts of `keys` in which the condition can hold, in order.
    pub(crate) ranges: Vec<Range>,
    /// The columns of the key, as a set of bits.
    key_column_mask: u128,
    /// Whether the filter names exactly one key.
    is_single: bool,
}

impl Filter {
    pub(super) fn new(table: &Table, keys: Range, condition: Option<Expression>) -> Self {
        let key = table.key();
        let mut filter =
            Self { keys, condition, ranges: Vec::new(), key_column_mask: bits(&key.columns), is_single: false };
        // `MySQL`'s rules give the narrowest ranges, so they describe the filter in both engines.
        filter.ranges = filter.ranges_in(table, key, Engine::MySql);
        if let [only] = &filter.ranges[..]
            && let Some(point) = only.point()
        {
            filter.is_single = key.unique_part(point).is_some();
        }
        filter
    }

    /// Returns the ranges of an index that an engine scans, in order.
    pub(super) fn ranges_in(&self, table: &Table, index: &Index, engine: Engine) -> Vec<Range> {
        let all = if index.id.is_primary() { self.keys.clone() } else { Range::all(index.id) };
        let Some(condition) = &self.condition else { return vec![all] };
        if engine == Engine::MySql && is_impossible(table, condition) {
            return Vec::new();
        }
        // In a non-unique index, each entry ends with the row's key. `InnoDB` can search by those key columns too.
        let columns =
            if index.is_unique || engine == Engine::Postgres { index.columns.to_vec() } else { table.order_of(index) };
        // Narrow the ranges column by column. A column helps only if equalities fix all earlier columns.
        let mut ranges = vec![Range::all(index.id)];
        for (position_in_index, column) in columns.into_iter().enumerate() {
            let allowed = Column { table, position: column, index: index.id, engine }.ranges_satisfying(condition);
            let follows_equalities = position_in_index == 0 || ranges.iter().all(|range| range.point().is_some());
            let is_too_many = position_in_index > 0 && ranges.len() * allowed.len() > RANGES_MAX;
            if !follows_equalities || is_too_many || allowed.iter().any(Range::is_all) {
                break;
            }
            // Each range so far fixes the earlier columns. Append each allowed range of this column to that prefix.
            let mut narrowed = Vec::new();
            for Range { start: prefix, .. } in &ranges {
                for Range { start, end } in &allowed {
                    narrowed.push(Range { start: prefix.extended(&start.values), end: prefix.extended(&end.values) });
                }
            }
            ranges = narrowed;
        }
        intersection(&[all], &ranges)
    }

    /// Returns whether the condition allows only one value of a column.
    pub(super) fn is_fixed(&self, table: &Table, column: usize) -> bool {
        // Only the shape of the ranges matters here, so any index will do.
        let column = Column { table, position: column, index: IndexId::FIRST, engine: Engine::MySql };
        let ranges = self.condition.as_ref().map(|condition| column.ranges_satisfying(condition)).unwrap_or_default();
        matches!(&ranges[..], [only] if only.point().is_some())
    }

    /// Returns whether the condition equates a column with two different constants, as in `a = 1 AND a = 2`.
    /// `PostgreSQL` then scans nothing.
    pub(super) fn has_conflicting_equalities(&self) -> bool {
        let terms = self.condition.iter().flat_map(Expression::conjuncts).filter_map(comparison);
        let mut constants = Map::new();
        for (column, _, value) in terms.filter(|(_, operator, _)| *operator == Operator::Equal) {
            let earlier = constants.insert(column, value.clone());
            if earlier.is_some_and(|earlier| earlier != value) {
                return true;
            }
        }
        false
    }

    /// Returns whether the condition consists only of bounds such as `a >= 5`. Each bound must compare a constant with
    /// one of the columns in the bit set `columns`.
    pub(super) fn only_bounds(&self, columns: u128) -> bool {
        let is_bound = |(column, operator, _): (usize, Operator, Value)| {
            has_bit(columns, column) && !matches!(operator, Operator::Unequal | Operator::Like)
        };
        self.condition.iter().flat_map(Expression::conjuncts).all(|term| comparison(term).is_some_and(is_bound))
    }

    pub(crate) fn covers(&self, key: &Key) -> bool {
        is_in(key, &self.ranges)
    }

    /// Returns the key, if the filter names exactly one.
    pub(crate) fn single(&self) -> Option<&Key> {
        if self.is_single { self.ranges.first().map(|only| &only.start) } else { None }
    }

    /// Returns whether a row satisfies the condition. `None` stands for a row that does not exist. The row's key is not
    /// compared with `keys`.
    pub(crate) fn selects(&self, row: Option<&Row>) -> bool {
        row.is_some_and(|row| self.condition.as_ref().is_none_or(|condition| condition.holds(row)))
    }

    /// Returns whether a row satisfies the condition because of its key alone, regardless of its other columns.
    pub(crate) fn always_selects(&self, row: &[Value]) -> bool {
        let Some(condition) = &self.condition else { return true };
        let uses_only_key = (condition.column_mask() & !self.key_column_mask) == 0;
        uses_only_key && condition.holds(row)
    }
}

/// Returns whether `MySQL` can tell that a condition never holds, such as `a = 1 AND a > 2`. `MySQL` substitutes 1
/// for `a` in the other terms, and finds that `1 > 2` is false. Terms with `LIKE` are not tested.
fn is_impossible(table: &Table, condition: &Expression) -> bool {
    let terms = condition.conjuncts();
    let mut row = vec![Value::Null; table.columns().len()];
    // The columns that equalities fix, as a set of bits. The loop runs backwards so that the first equality wins.
    let mut known = 0_u128;
    for term in terms.iter().rev() {
        if let Some((column, Operator::Equal, constant)) = comparison(term) {
            row[column] = table.collated(column, &constant);
            known |= 1 << column;
        }
    }
    let is_pattern = |term: &Expression| matches!(term, Expression::Binary(_, Operator::Like, _));
    let uses_only_known = |term: &Expression| (term.column_mask() & !known) == 0;
    terms.iter().any(|term| uses_only_known(term) && !is_pattern(term) && !term.holds(&row))
}

/// Splits a comparison of a column with a constant into the column, the operator and the constant. A comparison that
/// starts with the constant is mirrored, so `5 < a` is treated as `a > 5`.
fn comparison(term: &Expression) -> Option<(usize, Operator, Value)> {
    let Expression::Binary(left, operator, right) = term else { return None };
    let mirrored = match operator {
        Operator::Less => Operator::Greater,
        Operator::AtMost => Operator::AtLeast,
        Operator::Greater => Operator::Less,
        Operator::AtLeast => Operator::AtMost,
        other => *other,
    };
    match (&**left, &**right) {
        (Expression::Field(column), other) if operator.is_comparison() || *operator == Operator::Like => {
            Some((*column, *operator, other.constant()?))
        }
        (other, Expression::Field(column)) if operator.is_comparison() => Some((*column, mirrored, other.constant()?)),
        _ => None,
    }
}

/// A column whose values a condition may restrict. The methods describe sets of values as ranges of keys, as if the
/// index had only this one column.
#[derive(Clone, Copy)]
struct Column<'a> {
    table: &'a Table,
    position: usize,
    index: IndexId,
    engine: Engine,
}

impl Column<'_> {
    /// Returns ranges that contain every value of the column for which `condition` can be true.
    fn ranges_satisfying(self, condition: &Expression) -> Vec<Range> {
        self.ranges_where(condition, true)
    }

    /// Returns ranges that contain every value of the column for which `condition` can evaluate to `outcome`.
    ///
    /// An index scan of `PostgreSQL` takes only a conjunction of comparisons and lists: no `OR`, `<>` or `NOT IN`.
    fn ranges_where(self, condition: &Expression, outcome: bool) -> Vec<Range> {
        let all = vec![Range::all(self.index)];
        if let Expression::Not(operand) = condition {
            return self.ranges_where(operand, !outcome);
        }
        if let Expression::Binary(left, operator @ (Operator::And | Operator::Or), right) = condition {
            let left = self.ranges_where(left, outcome);
            let right = self.ranges_where(right, outcome);
            // If an `AND` is true, both operands are true. If an `OR` is false, both operands are false.
            let constrains_both = if *operator == Operator::And { outcome } else { !outcome };
            if constrains_both {
                return intersection(&left, &right);
            }
            return match self.engine {
                Engine::MySql => union([left, right].concat()),
                Engine::Postgres => all,
            };
        }
        let is_pattern = matches!(condition, Expression::Binary(_, Operator::Like, _));
        // `NOT LIKE` cannot narrow the scan. The range for `LIKE 'a%z'` contains all texts that begin with `a`, so the
        // complement of that range would miss `ab`.
        if is_pattern && !outcome {
            return all;
        }
        let Some(accepted) = self.accepted(condition) else { return all };
        let ranges = if outcome { accepted } else { complement(&accepted, &self.non_null()) };
        // `a <> 5` and `a NOT IN (5, 7)` give several wide ranges. `a IN (5, 7)` also gives several ranges, but each of
        // them is a single value.
        let is_exclusion = ranges.len() > 1 && ranges[0].point().is_none();
        if self.engine == Engine::Postgres && (is_exclusion || is_pattern) { all } else { ranges }
    }

    fn key(self, value: &Value) -> Key {
        Key::new(self.index, [self.table.collated(self.position, value)])
    }

    /// Returns the range of all values but `NULL`.
    fn non_null(self) -> Range {
        let all = Range::all(self.index);
        if self.table.columns()[self.position].is_required {
            all
        } else {
            Range { start: self.key(&Value::Null).after(), ..all }
        }
    }

    /// Returns the ranges of values for which a condition holds. Returns `None` if the condition does not compare this
    /// column with constants.
    fn accepted(self, condition: &Expression) -> Option<Vec<Range>> {
        let this_column = Expression::Field(self.position);
        let point = |value: &Value| Range::with_prefix(self.key(value));
        let ranges = match condition {
            Expression::IsNull(operand) if **operand == this_column => {
                let can_be_null = !self.non_null().is_all();
                return Some(if can_be_null { vec![point(&Value::Null)] } else { Vec::new() });
            }
            Expression::In(operand, list) if **operand == this_column => {
                list.iter().map(|item| Some(point(&item.constant()?))).collect::<Option<_>>()?
            }
            _ => {
                let (_, operator, value) = comparison(condition).filter(|(column, ..)| *column == self.position)?;
                if value.is_null() { Vec::new() } else { self.compared(operator, &value)? }
            }
        };
        Some(intersection(&union(ranges), &[self.non_null()]))
    }

    /// Returns the ranges in which `column operator value` can hold, or `None` for a pattern without a fixed prefix.
    fn compared(self, operator: Operator, value: &Value) -> Option<Vec<Range>> {
        let all = Range::all(self.index);
        let equal = Range::with_prefix(self.key(value));
        let below = Range { start: all.start, end: equal.start.clone() };
        let above = Range { start: equal.end.clone(), end: all.end };
        Some(match operator {
            Operator::Equal => vec![equal],
            Operator::Unequal => vec![below, above],
            Operator::Less => vec![below],
            Operator::AtMost => vec![below, equal],
            Operator::Greater => vec![above],
            Operator::AtLeast => vec![equal, above],
            // The only remaining operator is `LIKE`.
            _ => {
                /// A letter that sorts after the characters of any ordinary text, whether or not case is ignored.
                const LAST_LETTER: char = '\u{3134A}';
                // `LIKE` can only match texts that begin with the part of the pattern before its first wildcard.
                let prefix = value.text()?.split(['%', '_', '\\']).next().filter(|prefix| !prefix.is_empty())?;
                let last = self.key(&Value::Text(format!("{prefix}{LAST_LETTER}").into()));
                vec![Range::between(self.key(&Value::Text(prefix.into())), &last)]
            }
        })
    }
}
