//! Reads rustdoc's JSON output for a crate, and prints the crate's public items. `cargo xtask public-api` stores these
//! listings in `tests/public-api`.

use std::error::Error;

fn main() -> Result<(), Box<dyn Error>> {
    let file = std::env::args_os().nth(1).ok_or("usage: list-public-items FILE.json")?;
    let builder = public_api::Builder::from_rustdoc_json(file);
    let items = builder.omit_blanket_impls(true).omit_auto_trait_impls(true).omit_auto_derived_impls(true).build()?;
    print!("{items}");
    Ok(())
}
