//! The released names of the trait constants that have been renamed.

/// Defines the released names of trait constants from their current names, in an implementation that overrides those.
///
/// The current names default to the released ones, so that implementations written against a release keep working. A
/// default in the other direction too would be a cycle.
macro_rules! released_names {
    ($($name:ident),+) => {
        $($crate::compat::released_names!(@one $name);)+
    };
    (@one FAILURE_MODEL) => { const BEARS: $crate::FailureModel = Self::FAILURE_MODEL; };
    (@one CONTROL_NODES) => { const STAFF: u16 = Self::CONTROL_NODES; };
    (@one SPEED_STEPS) => { const HASTE: u8 = Self::SPEED_STEPS; };
    (@one RANDOM_COMMANDS) => { const TRIED: &'static [&'static str] = Self::RANDOM_COMMANDS; };
    (@one BOARD_TITLE) => { const HELD: Option<&'static str> = Self::BOARD_TITLE; };
}
pub(crate) use released_names;

#[cfg(test)]
mod tests {
    use crate::Spec;

    fn assert_names_agree<P: Spec>() {
        assert_eq!(
            (P::BEARS, P::STAFF, P::HASTE, P::TRIED, P::HELD),
            (P::FAILURE_MODEL, P::CONTROL_NODES, P::SPEED_STEPS, P::RANDOM_COMMANDS, P::BOARD_TITLE),
            "{}: list each of these constants that it overrides in `released_names!`",
            P::ID
        );
    }

    #[test]
    fn released_names_have_the_values_of_the_current_ones() {
        macro_rules! check {
            ($($folder:ident)*) => { $(assert_names_agree::<crate::registry::folder::$folder::Registered>();)* };
        }
        crate::folders!(check);
    }
}
