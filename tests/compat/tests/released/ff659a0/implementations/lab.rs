//! The traits of `consistory-lab`.

use super::External;
use consistory_lab::explore::{Property, Space};

impl Space for External {
    type State = u8;
    type Label = u8;

    fn properties(&self) -> &[Property] {
        unreachable!()
    }

    fn initial(&self, _: &mut impl FnMut(Self::State)) {}

    fn successors(&self, _: &Self::State, _: &mut impl FnMut(Self::Label, Self::State)) {}

    fn fingerprint(&self, _: &Self::State) -> u64 {
        unreachable!()
    }

    fn holds(&self, _: &Self::State, _: usize) -> bool {
        unreachable!()
    }

    fn text(&self, _: &Self::State) -> String {
        unreachable!()
    }

    fn describe(&self, _: &Self::Label) -> String {
        unreachable!()
    }
}
