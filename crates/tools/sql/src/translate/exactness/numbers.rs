//! Refuses the uses of a floating-point column in which a server would round. The database computes with exact
//! decimal numbers instead, and its integers are signed.

use super::usage::{Group, Role, Usage};
use super::{refusal, type_name, type_of, type_parameter};
use crate::errors::Result;
use consistory_transactions::isolation::language::{ColumnDefinition, Operator, Value};

#[derive(Clone, Copy)]
struct Precision {
    /// The decimal digits that survive being stored and printed.
    digits: i32,
    bits: i32,
}

const SINGLE: Precision = Precision { digits: 6, bits: 24 };
const DOUBLE: Precision = Precision { digits: 15, bits: 53 };

/// The magnitude of a number, or a bound for several.
#[derive(Clone, Copy)]
struct Size {
    magnitude: f64,
    /// The position of the last digit that is not 0: 2 for 1.25, and −2 for 300.
    scale: i32,
}

impl Size {
    const ZERO: Self = Self { magnitude: 0.0, scale: -30 };

    fn of(value: &Value) -> Self {
        let text = value.to_string();
        let magnitude = text.trim().parse().map_or(0.0, f64::abs);
        let (whole, fraction) = text.trim().split_once('.').unwrap_or((text.trim(), ""));
        let count = |digits: usize| i32::try_from(digits).unwrap_or(0);
        match fraction.trim_end_matches('0').len() {
            _ if magnitude == 0.0 => Self::ZERO,
            0 => Self { magnitude, scale: -count(whole.len() - whole.trim_end_matches('0').len()) },
            digits => Self { magnitude, scale: count(digits) },
        }
    }

    fn has_digits_within(self, precision: Precision) -> bool {
        self.magnitude * 10_f64.powi(self.scale) < 10_f64.powi(precision.digits)
    }

    fn has_bits_within(self, precision: Precision) -> bool {
        self.magnitude * 2_f64.powi(self.scale.max(0)) <= 2_f64.powi(precision.bits)
    }

    /// Returns whether the fraction is a sum of powers of two, as 0.75 is and 0.1 is not.
    fn is_binary(self) -> bool {
        (self.magnitude * 2_f64.powi(self.scale.max(0))).fract() == 0.0
    }
}

pub(super) fn check(group: &Group<'_>, column: &ColumnDefinition) -> Result<()> {
    let precision = match type_name(column).as_str() {
        "float" | "real" => SINGLE,
        "double" => DOUBLE,
        // Unsigned arithmetic has 64 bits in `MySQL`, but only 63 here.
        _ if type_of(column).ends_with("-unsigned") && group.usages.iter().any(|usage| !usage.operators.is_empty()) => {
            let is_large = bound(group).magnitude >= 2_f64.powi(63);
            return if is_large { Err(refusal("sql.inexact.digits", column, 18)) } else { Ok(()) };
        }
        _ => return Ok(()),
    };
    let refused = |sql: &str| Err(refusal("sql.inexact.float", column, sql));
    if let Some(other) = group.columns.iter().find(|other| type_name(other) != type_name(column)) {
        return refused(&other.name);
    }
    let is_computed = group.has(Role::Summed) || group.usages.iter().any(|usage| !usage.operators.is_empty());
    // A `float` is compared as a `double`, in which its error shows.
    let needs_exact_values = is_computed || (precision.bits == SINGLE.bits && group.is_compared());
    // `MySQL`'s `float(7,2)` rounds to its digits after the point, when it stores and when it compares.
    let fixed_scale =
        type_parameter(column).filter(|_| type_of(column).contains(',')).and_then(|scale| i32::try_from(scale).ok());
    for usage in &group.usages {
        let is_only_sought = usage.is_comparison() && usage.operators.is_empty();
        let is_exact = |size: Size| match fixed_scale {
            Some(scale) => size.scale <= scale && size.has_digits_within(precision),
            None if is_only_sought => size.has_digits_within(DOUBLE),
            None => {
                size.has_digits_within(precision)
                    && (!needs_exact_values || (size.is_binary() && size.has_bits_within(precision)))
            }
        };
        if let Some(value) = usage.literals.iter().find(|value| !is_exact(Size::of(value))) {
            return refused(&value.sql());
        }
        if usage.operators.contains(&Operator::Divide) || usage.operators.contains(&Operator::Remainder) {
            return refused(if usage.operators.contains(&Operator::Divide) { "/" } else { "%" });
        }
        let has_fraction = usage.literals.iter().any(|value| Size::of(value).scale > 0);
        let has_unbounded_product = source_count(usage) > 1 || (fixed_scale.is_some() && has_fraction);
        if usage.operators.contains(&Operator::Multiply) && has_unbounded_product {
            return refused("*");
        }
    }
    let bound = bound(group);
    if is_computed && !(bound.has_digits_within(precision) && bound.has_bits_within(precision)) {
        return Err(refusal("sql.inexact.digits", column, precision.digits));
    }
    Ok(())
}

/// Returns the number of columns from which a usage computes.
fn source_count(usage: &Usage<'_>) -> u32 {
    u32::try_from(usage.columns.len() - usize::from(usage.role == Role::Stored)).unwrap_or(u32::MAX)
}

/// Returns a bound for all results of a group's arithmetic, in any order of its statements.
fn bound(group: &Group<'_>) -> Size {
    let mut greatest = Size::ZERO;
    let (mut stored_count, mut added, mut factor, mut added_scale) = (0.0, 0.0, 1.0, 0);
    for usage in &group.usages {
        for size in usage.literals.iter().map(|value| Size::of(value)) {
            if !usage.operators.is_empty() {
                added += size.magnitude;
            } else if usage.role == Role::Stored {
                greatest.magnitude = greatest.magnitude.max(size.magnitude);
                stored_count += 1.0;
            } else {
                continue;
            }
            greatest.scale = greatest.scale.max(size.scale);
            if usage.operators.contains(&Operator::Multiply) {
                factor *= size.magnitude.max(1.0);
                added_scale += size.scale.max(0);
            }
        }
        if !usage.operators.is_empty() {
            factor *= f64::from(source_count(usage).max(1));
        }
    }
    let terms = if group.has(Role::Summed) { f64::max(stored_count, 1.0) } else { 1.0 };
    Size { magnitude: (greatest.magnitude + added) * factor * terms, scale: greatest.scale + added_scale }
}
