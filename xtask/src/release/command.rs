//! `cargo xtask release --command`: packs the fully optimised `consistory` command for the current platform.

use std::env::consts::{ARCH, OS};
use std::fs::File;
use std::io::Write;
use std::path::Path;
use std::process::Command;

use anyhow::{Context, Result};
use zip::write::SimpleFileOptions;
use zip::{CompressionMethod, ZipWriter};

use crate::{process, progress, repository};

/// The licences of the command, and of the font that it embeds in pictures.
const LICENCES: [&str; 3] = ["LICENSE-APACHE", "LICENSE-MIT", "crates/simulator/scene/font/OFL.txt"];

/// Builds the command, checks that it starts, and packs it.
pub(crate) fn run() -> Result<()> {
    let mut build = process::cargo(["build", "--locked", "--profile=dist", "--package=consistory-cli"]);
    let title = "compile the command (7 to 20 minutes on two cores)";
    let programs = progress::step(title, || process::build_programs(&mut build))?;
    let program = programs.first().context("cargo did not build the command")?;
    process::run(Command::new(program).arg("--version"))?;
    let archive = repository::root().join(format!("target/consistory-{OS}-{ARCH}.zip"));
    pack(program, &archive)?;
    println!("{}", archive.display());
    Ok(())
}

fn pack(program: &Path, archive: &Path) -> Result<()> {
    let file = File::create(archive).with_context(|| format!("could not create {}", archive.display()))?;
    let mut zip = ZipWriter::new(file);
    let mut add = |path: &Path, permissions: u32| -> Result<()> {
        let options = SimpleFileOptions::default().compression_method(CompressionMethod::Deflated);
        zip.start_file(path.file_name().unwrap_or_default().to_string_lossy(), options.unix_permissions(permissions))?;
        let content = repository::read(path)?;
        zip.write_all(&content)?;
        Ok(())
    };
    add(program, 0o755)?;
    for licence in LICENCES {
        add(&repository::root().join(licence), 0o644)?;
    }
    zip.finish()?;
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_archive_has_an_executable_command_and_its_licences() {
        let folder = tempfile::tempdir().unwrap();
        let program = folder.path().join("consistory");
        std::fs::write(&program, "program").unwrap();
        let archive = folder.path().join("command.zip");
        pack(&program, &archive).unwrap();

        let mut zip = zip::ZipArchive::new(File::open(archive).unwrap()).unwrap();
        let mut permissions = |name| zip.by_name(name).unwrap().unix_mode().unwrap() & 0o777;
        assert_eq!(permissions("consistory"), 0o755);
        assert_eq!(["LICENSE-APACHE", "LICENSE-MIT", "OFL.txt"].map(permissions), [0o644; 3]);
    }
}
