//! `cargo xtask postgres`, `mysql` and `etcd`: find or install a database, and compare our results with it.

use std::ffi::OsString;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, ensure};

use crate::process;
use crate::tools::{Source, Tool, debian};

// `printing` names a program and the text that its `--version` prints once the tool is installed.
const POSTGRES: Tool = Tool::new("postgresql", "18.6", &[Source::Conda]).printing("postgres", "18.6");
const MYSQL: Tool = Tool::new("mysql", "8.4.2", &[Source::Conda]).printing("mysqld", "8.4.2");
const ETCD: Tool = Tool::new("etcd", "3.4.16", &[Source::Conda]).printing("etcd", "3.4.16");

/// Runs a real etcd cluster, and checks that its logs are read correctly. The logs stay in `target/etcd-logs`.
pub(crate) fn etcd() -> Result<()> {
    ensure!(cfg!(unix), "the comparison needs Linux or macOS");
    ETCD.ensure().context("install micromamba")?;
    let mut command = process::cargo(["run", "--package=consistory-database-tests", "--", "etcd"]);
    process::run(command.arg(folder_of(&ETCD.program("etcd"))).arg("target/etcd-logs"))
}

pub(crate) fn postgres(arguments: &[OsString]) -> Result<()> {
    compare("postgres", postgres_programs, arguments)
}

pub(crate) fn mysql(arguments: &[OsString]) -> Result<()> {
    compare("mysql", mysql_programs, arguments)
}

/// Compares the simulator with a server. `find_programs` returns the folder of the server's programs. `arguments` is
/// either `COUNT [FIRST_SEED]`, for random scripts, or the folder of Hermitage's scripts.
fn compare(engine: &str, find_programs: fn() -> Result<PathBuf>, arguments: &[OsString]) -> Result<()> {
    ensure!(cfg!(unix), "the comparison needs Linux or macOS");
    ensure!(arguments.len() <= 2, "expected the number of scripts and perhaps the first seed, or a folder");
    let mut command = process::cargo(["run", "--package=consistory-database-tests", "--", engine]);
    // The first argument is treated as a path only to test whether it names a folder. A count is passed on unchanged.
    let count_or_folder = PathBuf::from(arguments.first().cloned().unwrap_or("1000".into()));
    let count_or_folder =
        if count_or_folder.is_dir() { std::path::absolute(count_or_folder)? } else { count_or_folder };
    process::run(command.arg(find_programs()?).arg(count_or_folder).args(arguments.iter().skip(1)))
}

/// Returns the folder of the server's programs. It tries `CONSISTORY_POSTGRES`, then Debian's package, then Conda's.
fn postgres_programs() -> Result<PathBuf> {
    if let Some(folder) = std::env::var_os("CONSISTORY_POSTGRES") {
        return Ok(std::path::absolute(folder)?);
    }
    debian::install_if_possible(debian::POSTGRES)?;
    // Debian has a folder for each installed version. If the parent folder is missing, there are no versions.
    let versions = std::fs::read_dir("/usr/lib/postgresql").into_iter().flatten().filter_map(Result::ok);
    let installed = versions.map(|version| version.path().join("bin")).filter(|bin| bin.join("initdb").is_file());
    if let Some(folder) = installed.max_by_key(|bin| major_version(bin)) {
        return Ok(folder);
    }
    POSTGRES.ensure().context("install micromamba, or set CONSISTORY_POSTGRES to the folder of `initdb`")?;
    Ok(folder_of(&POSTGRES.program("initdb")))
}

/// Returns the major version in a path such as `/usr/lib/postgresql/17/bin`.
fn major_version(bin: &Path) -> Option<u32> {
    bin.parent()?.file_stem()?.to_str()?.parse().ok()
}

fn mysql_programs() -> Result<PathBuf> {
    if let Some(folder) = std::env::var_os("CONSISTORY_MYSQL") {
        return Ok(std::path::absolute(folder)?);
    }
    MYSQL.ensure().context("install micromamba, or set CONSISTORY_MYSQL to the folder of `mysqld` and `mysql`")?;
    Ok(folder_of(&MYSQL.program("mysqld")))
}

fn folder_of(program: &Path) -> PathBuf {
    // Removing the file name leaves the folder.
    program.with_file_name("")
}
