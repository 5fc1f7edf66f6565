//! Installs the system packages that the tests need, when running as root on Debian.

use std::process::Command;

use anyhow::Result;

use crate::process;
use crate::progress;

#[derive(Debug)]
enum Probe {
    /// A program on PATH.
    Program(&'static str),
    /// A font family, by fontconfig's name.
    Font(&'static str),
}

/// A Debian package, and a probe that detects its contents however they were installed.
#[derive(Debug)]
pub(crate) struct Package {
    name: &'static str,
    probe: Probe,
}

/// What the smoke test needs.
pub(crate) const CHROMIUM: &[Package] =
    &[package("chromium", Probe::Program("chromium")), package("chromium-driver", Probe::Program("chromedriver"))];

/// What the rest of the suite needs: two more engines, a virtual display, and the fonts of the layout tests.
pub(crate) const ENGINES_AND_FONTS: &[Package] = &[
    package("firefox-esr", Probe::Program("firefox-esr")),
    package("webkit2gtk-driver", Probe::Program("WebKitWebDriver")),
    package("xvfb", Probe::Program("Xvfb")),
    package("xauth", Probe::Program("xauth")),
    // Provides `fc-list`, which the two font probes below use.
    package("fontconfig", Probe::Program("fc-list")),
    package("fonts-noto-cjk", Probe::Font("Noto Sans CJK SC")),
    package("fonts-noto-color-emoji", Probe::Font("Noto Color Emoji")),
];

/// The server with which the isolation levels are compared.
pub(crate) const POSTGRES: &[Package] = &[package("postgresql", Probe::Program("pg_ctlcluster"))];

const fn package(name: &'static str, probe: Probe) -> Package {
    Package { name, probe }
}

/// Installs those of the packages that are missing. Does nothing for another user than root, or on another system.
pub(crate) fn install_if_possible(packages: &[Package]) -> Result<()> {
    let is_debian = std::fs::read_to_string("/etc/os-release").is_ok_and(|text| names_debian(&text));
    if !(is_debian && is_root()) {
        return Ok(());
    }
    let missing = packages.iter().filter(|package| !is_present(&package.probe));
    let names: Vec<&str> = missing.map(|package| package.name).collect();
    if names.is_empty() {
        return Ok(());
    }
    progress::step(&format!("install Debian packages: {}", names.join(" ")), || install(&names))
}

fn install(names: &[&str]) -> Result<()> {
    process::run(apt_get().arg("update"))?;
    process::run(apt_get().args(["install", "--yes", "--no-install-recommends"]).args(names))
}

fn apt_get() -> Command {
    let mut command = Command::new("apt-get");
    command.env("DEBIAN_FRONTEND", "noninteractive").arg("--quiet");
    command
}

fn is_present(probe: &Probe) -> bool {
    match probe {
        Probe::Program(name) => process::find_on_path(name).is_some(),
        Probe::Font(family) => {
            let mut command = Command::new("fc-list");
            process::try_capture(command.arg(family)).is_some_and(|fonts| !fonts.trim().is_empty())
        }
    }
}

/// Returns whether an `os-release` file is Debian's own. Its derivatives have other packages: Ubuntu's are snaps.
fn names_debian(os_release: &str) -> bool {
    os_release.lines().any(|line| line == "ID=debian")
}

fn is_root() -> bool {
    process::try_capture(Command::new("id").arg("-u")).is_some_and(|user| user.trim() == "0")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ubuntu_is_not_debian() {
        assert!(names_debian("NAME=\"Debian GNU/Linux\"\nID=debian\n"));
        assert!(!names_debian("NAME=\"Ubuntu\"\nID=ubuntu\nID_LIKE=debian\n"));
    }

    #[test]
    fn detects_missing_programs_and_fonts() {
        assert!(!is_present(&Probe::Program("no-such-program-here")));
        assert!(!is_present(&Probe::Font("No Such Font Here")));
    }
}
