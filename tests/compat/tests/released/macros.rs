//! Macros that compile only if the items that they name exist and are public.

/// Imports items of a module, or variants of an enum.
macro_rules! paths {
    ($($parent:ident)::+: $($item:ident)+) => {
        const _: () = {
            use $($parent)::+::{$($item as _),+};
        };
    };
}

/// Names inherent methods and associated constants of a type.
macro_rules! methods {
    ($type:ty: $($method:ident)+) => {
        $(let _ = <$type>::$method;)+
    };
}

/// Reads fields of a struct.
macro_rules! fields {
    ($type:ty: $($field:tt)+) => {
        let _ = |value: &$type| {
            $(let _ = &value.$field;)+
        };
    };
}

/// Names associated types of a type parameter.
macro_rules! types {
    ($parameter:ident: $($name:ident)+) => {
        $(let _ = std::marker::PhantomData::<$parameter::$name>;)+
    };
}

/// Matches fields of enum variants.
macro_rules! variant_fields {
    ($first:ident $(::$segment:ident)+ $(<$($argument:ty),+>)?: $($variants:tt)+) => {{
        use $first$(::$segment)+ as Enum;
        let _ = |value: &Enum$(<$($argument),+>)?| variant_fields!(@match value Enum $($variants)+);
    }};
    (@match $value:ident $enum:ident $($variant:ident($($field:ident)+))+) => {
        [$(matches!($value, $enum::$variant { $($field: _,)+ .. })),+]
    };
}

/// Matches an enum without a wildcard.
macro_rules! all_variants {
    ($first:ident $(::$segment:ident)+ $(<$($argument:ty),+>)?: $($variant:ident)+) => {{
        use $first$(::$segment)+ as Enum;
        let _ = |value: &Enum$(<$($argument),+>)?| match value {
            $(Enum::$variant { .. } => stringify!($variant),)+
        };
    }};
}

/// Imports variants of an enum, and destructures each without `..`. The fields of a tuple variant are numbers.
macro_rules! variants {
    ($first:ident $(::$segment:ident)+ $(<$($argument:ty),+>)?: $($variant:ident $(($($field:tt)+))?)+) => {{
        use $first$(::$segment)+ as Enum;
        paths!(Enum: $($variant)+);
        let _ = |value: &Enum$(<$($argument),+>)?| [$(matches!(value, Enum::$variant { $($($field: _),+)? })),+];
    }};
}

/// Combines `variants!` and `all_variants!`.
macro_rules! exact_variants {
    ($first:ident $(::$segment:ident)+ $(<$($argument:ty),+>)?: $($variant:ident $(($($field:tt)+))?)+) => {
        variants!($first$(::$segment)+ $(<$($argument),+>)?: $($variant $(($($field)+))?)+);
        all_variants!($first$(::$segment)+ $(<$($argument),+>)?: $($variant)+);
    };
}

/// Destructures a struct without `..`.
macro_rules! all_fields {
    ($first:ident $(::$segment:ident)+ $(<$($argument:ty),+>)?: $($field:tt)+) => {{
        use $first$(::$segment)+ as Struct;
        let _ = |Struct { $($field: _),+ }: &Struct$(<$($argument),+>)?| ();
    }};
}
