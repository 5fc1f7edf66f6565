//! The entry point of the `workbook` fuzz target.

#![cfg_attr(fuzzing, no_main)]

consistory_fuzz::entry_point!(consistory_fuzz::WORKBOOK);
