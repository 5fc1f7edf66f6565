//! The entry point of the `sql` fuzz target.

#![cfg_attr(fuzzing, no_main)]

consistory_fuzz::entry_point!(consistory_fuzz::SQL);
