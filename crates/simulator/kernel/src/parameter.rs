//! Declarative descriptions of a protocol's parameters.

use crate::{Latency, Ppm, Setting, Time};

/// A parameter that a scenario can set. Links identify it by its index in the protocol's list.
#[derive(Clone, Copy, Debug)]
pub struct Parameter<C: 'static> {
    /// Its name in the scenario language.
    pub name: &'static str,
    /// The word key of its visible name.
    pub label: &'static str,
    /// Its type and valid range.
    pub kind: ParameterKind,
    /// Whether it can be changed during a run.
    pub live: bool,
    /// The config field that stores it.
    field: Field<C>,
}

/// An accessor for the field of config `C` that stores a parameter.
pub type Field<C> = fn(&mut C) -> &mut dyn Slot;

impl<C: Clone> Parameter<C> {
    /// Creates a parameter that can be changed during a run.
    pub const fn live(name: &'static str, label: &'static str, kind: ParameterKind, field: Field<C>) -> Self {
        Self { name, label, kind, live: true, field }
    }

    /// Creates a parameter that can only be set before the run starts.
    pub const fn fixed(name: &'static str, label: &'static str, kind: ParameterKind, field: Field<C>) -> Self {
        Self { name, label, kind, live: false, field }
    }

    /// Returns its value in `config`.
    pub fn get(&self, config: &C) -> Setting {
        let mut config = config.clone();
        let slot = (self.field)(&mut config);
        let [first, second] = slot.get();
        let number = u32::try_from(first).unwrap_or(u32::MAX);
        match self.kind {
            ParameterKind::Latency => Setting::Latency(slot.latency().and_then(|latency| latency.clone())),
            ParameterKind::Number(..) | ParameterKind::Choice(_) => Setting::Number(number),
            ParameterKind::Duration(..) => Setting::Duration(first),
            ParameterKind::Range(..) => Setting::Range(first, second),
            ParameterKind::Ratio(_) => Setting::Ratio(number),
        }
    }

    /// Sets its value in `config`. Returns `false` and changes nothing if `setting` has the wrong type or is out of
    /// range.
    pub fn set(&self, config: &mut C, setting: &Setting) -> bool {
        let accepts = self.kind.accepts(setting);
        if accepts {
            let slot = (self.field)(config);
            match setting {
                Setting::Number(number) | Setting::Ratio(number) => slot.set([u64::from(*number), 0]),
                Setting::Duration(time) => slot.set([*time, 0]),
                Setting::Range(low, high) => slot.set([*low, *high]),
                Setting::Latency(latency) => {
                    if let Some(stored) = slot.latency() {
                        stored.clone_from(latency);
                    }
                }
            }
        }
        accepts
    }
}

/// The type and valid range of a parameter.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ParameterKind {
    /// An integer in the inclusive range.
    Number(u32, u32),
    /// A duration in the inclusive range, in microseconds.
    Duration(Time, Time),
    /// A range of durations with both ends in the inclusive range, in microseconds.
    Range(Time, Time),
    /// A probability up to this maximum.
    Ratio(Ppm),
    /// One of these options, stored as its index.
    Choice(&'static [Choice]),
    /// An optional latency distribution.
    Latency,
}

/// One option of a [`ParameterKind::Choice`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Choice {
    /// Its name in the scenario language.
    pub name: &'static str,
    /// The word key of its visible name.
    pub label: &'static str,
}

impl Choice {
    /// Creates an option from its name and the word key of its label.
    pub const fn new(name: &'static str, label: &'static str) -> Self {
        Self { name, label }
    }
}

impl ParameterKind {
    /// Off or on.
    pub const SWITCH: Self =
        Self::Choice(&[Choice::new("off", "parameter.switch.off"), Choice::new("on", "parameter.switch.on")]);

    /// Returns whether `setting` has this type and is in range.
    pub fn accepts(self, setting: &Setting) -> bool {
        match (self, setting) {
            (Self::Number(low, high), Setting::Number(value)) => (low..=high).contains(value),
            (Self::Duration(low, high), Setting::Duration(value)) => (low..=high).contains(value),
            (Self::Range(low, high), Setting::Range(from, to)) => low <= *from && from <= to && *to <= high,
            (Self::Ratio(high), Setting::Ratio(value)) => *value <= high,
            (Self::Choice(choices), Setting::Number(index)) => (*index as usize) < choices.len(),
            (Self::Latency, Setting::Latency(latency)) => latency.as_ref().is_none_or(Latency::is_valid),
            _ => false,
        }
    }
}

/// A config field that can store a parameter: a number, the two ends of a range, or a distribution.
pub trait Slot {
    /// Returns the value. The second element is 0 for a single number.
    fn get(&self) -> [u64; 2];
    /// Sets the value.
    fn set(&mut self, value: [u64; 2]);
    /// Returns the distribution, if this field stores one instead of numbers.
    fn latency(&mut self) -> Option<&mut Option<Latency>> {
        None
    }
}

impl Slot for Option<Latency> {
    fn get(&self) -> [u64; 2] {
        [0; 2]
    }

    fn set(&mut self, _: [u64; 2]) {}

    fn latency(&mut self) -> Option<&mut Option<Latency>> {
        Some(self)
    }
}

impl Slot for u32 {
    fn get(&self) -> [u64; 2] {
        [u64::from(*self), 0]
    }

    fn set(&mut self, [value, _]: [u64; 2]) {
        *self = Self::try_from(value).unwrap_or(Self::MAX);
    }
}

impl Slot for Time {
    fn get(&self) -> [u64; 2] {
        [*self, 0]
    }

    fn set(&mut self, [value, _]: [u64; 2]) {
        *self = value;
    }
}

impl Slot for (Time, Time) {
    fn get(&self) -> [u64; 2] {
        [self.0, self.1]
    }

    fn set(&mut self, [low, high]: [u64; 2]) {
        *self = (low, high);
    }
}

impl Slot for bool {
    fn get(&self) -> [u64; 2] {
        [u64::from(*self), 0]
    }

    fn set(&mut self, [value, _]: [u64; 2]) {
        *self = value != 0;
    }
}

/// An enum that can be the value of a parameter. Implement it with [`choices!`](crate::choices).
pub trait ChoiceEnum: Copy + PartialEq + 'static {
    /// All variants.
    const VALUES: &'static [Self];
    /// Their names and labels, in the same order.
    const CHOICES: &'static [Choice];

    /// Returns this variant's name and label.
    fn choice(&self) -> Choice {
        let index = Self::VALUES.iter().position(|value| value == self);
        Self::CHOICES[index.unwrap_or_default()]
    }
}

impl<T: ChoiceEnum> Slot for T {
    fn get(&self) -> [u64; 2] {
        let index = Self::VALUES.iter().position(|value| value == self);
        [index.unwrap_or_default() as u64, 0]
    }

    fn set(&mut self, [index, _]: [u64; 2]) {
        let value = usize::try_from(index).ok().and_then(|index| Self::VALUES.get(index));
        *self = value.copied().unwrap_or(*self);
    }
}

/// Implements [`ChoiceEnum`] for an enum. Each row gives a variant's name in the scenario language and the word key of
/// its label. Links store row indices.
#[macro_export]
macro_rules! choices {
    ($kind:ident { $($value:ident = $name:literal, $label:literal;)+ }) => {
        impl $crate::ChoiceEnum for $kind {
            const VALUES: &'static [Self] = &[$(Self::$value),+];
            const CHOICES: &'static [$crate::Choice] = &[$($crate::Choice::new($name, $label)),+];
        }

        // Fails to compile if a variant has no row.
        const _: fn($kind) = |value| match value {
            $($kind::$value => {})+
        };
    };
}
