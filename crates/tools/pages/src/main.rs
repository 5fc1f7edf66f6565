//! `consistory-pages FOLDER [SITE_URL]`: writes the pages into the simulator's folder. `cargo xtask release` runs it.
//!
//! The essays need the built simulator in that folder. With the variable `LESSON`, only the essay or question with that id is written.

use anyhow::{Context, Result};
use consistory_site::repository;
use std::path::PathBuf;

fn main() -> Result<()> {
    consistory_protocols::install();
    let mut arguments = std::env::args_os().skip(1);
    let folder = PathBuf::from(arguments.next().context("usage: consistory-pages FOLDER [SITE_URL]")?);
    let site_url = arguments.next().map(|url| url.to_string_lossy().into_owned());
    let site_url = site_url.as_deref();
    let files = match (repository::read_text(&folder.join("index.html")), std::env::var("LESSON").ok()) {
        (index, Some(id)) => consistory_pages::essays(site_url, &index?, &|other| other == id)?,
        (Ok(index), None) => consistory_pages::site(site_url, &index)?,
        (Err(error), None) => {
            eprintln!("The essays are left out: {error:#}");
            consistory_pages::files(site_url)?
        }
    };
    for (name, bytes) in files {
        repository::write(&folder.join(name), &bytes)?;
    }
    Ok(())
}
