//! The public items of `consistory-cli`.

paths!(consistory_cli: run);
