//! Finds the browsers and their drivers, and passes them to the browser suite.

use std::env;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result};

use crate::tools::debian;
use crate::{native_tests, process, progress, tools};

/// The option of cargo that enables the browser tests.
pub(crate) const FEATURE: &str = "--features=consistory-browser-tests/browser";

/// The names of Chrome and Chromium on `PATH`.
const CHROMIUM_PROGRAMS: [&str; 5] =
    ["chromium", "google-chrome", "google-chrome-stable", "chromium-browser", "chrome"];
/// Where they are installed on macOS, relative to the root or the home folder.
const CHROMIUM_ON_MACOS: [&str; 2] = [
    "Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
    "Applications/Chromium.app/Contents/MacOS/Chromium",
];
/// Where they are installed on Windows, relative to a folder for programs.
const CHROMIUM_ON_WINDOWS: [&str; 2] = ["Google/Chrome/Application/chrome.exe", "Chromium/Application/chrome.exe"];

/// Chrome or Chromium, and its driver.
pub(crate) struct Chromium {
    pub(crate) browser: PathBuf,
    pub(crate) driver: PathBuf,
}

impl Chromium {
    /// Finds both. The error says how to install what is missing.
    pub(crate) fn find() -> Result<Self> {
        let installed = installed_chromiums(variable).into_iter().filter(|file| file.is_file());
        let on_path = CHROMIUM_PROGRAMS.into_iter().filter_map(process::find_on_path);
        let browsers: Vec<_> =
            variable("CONSISTORY_CHROMIUM").map_or_else(|| on_path.chain(installed).collect(), |one| vec![one]);
        let first = browsers.first().context(
            "neither Chrome nor Chromium was found; install one (Debian: chromium and chromium-driver), or set \
             CONSISTORY_CHROMIUM to its path",
        )?;
        // GitHub's runners name the driver's folder in `CHROMEWEBDRIVER`.
        let driver = variable("CHROMEDRIVER")
            .or_else(|| process::find_on_path("chromedriver"))
            .or_else(|| process::find_in(variable("CHROMEWEBDRIVER"), "chromedriver"))
            .context(
                "chromedriver was not found; install the version of your Chrome (Debian: chromium-driver; elsewhere: \
                 https://googlechromelabs.github.io/chrome-for-testing/), and put it on PATH or set CHROMEDRIVER",
            )?;
        // A driver accepts only its own major version. On Windows, `chrome --version` opens a window instead.
        let wanted = if cfg!(windows) { None } else { major_version_of(&driver) };
        let matching = browsers.iter().find(|browser| wanted.is_some() && major_version_of(browser) == wanted);
        Ok(Self { browser: matching.unwrap_or(first).clone(), driver })
    }

    /// Finds both, after installing them where that is possible. Returns `None`, as [`optional`] does, if one is missing.
    pub(crate) fn obtain() -> Result<Option<Self>> {
        if Self::find().is_err() {
            debian::install_if_possible(debian::CHROMIUM)?;
        }
        Self::find_optional()
    }

    /// Like [`Self::obtain`], but installs nothing.
    pub(crate) fn find_optional() -> Result<Option<Self>> {
        optional("the tests in Chrome", Self::find())
    }
}

/// Installs any missing tools of the whole suite.
pub(crate) fn ensure_tools() -> Result<()> {
    debian::install_if_possible(debian::CHROMIUM)?;
    debian::install_if_possible(debian::ENGINES_AND_FONTS)?;
    tools::GECKODRIVER.ensure()?;
    tools::SCORM.ensure()?;
    tools::SCORM_SCHEMAS.ensure()?;
    tools::XMLLINT.ensure()?;
    tools::AXE.ensure()
}

/// Returns a `cargo test` command for the suite, which tests the page in `folder` and can use Chromium.
pub(crate) fn suite(folder: &Path) -> Result<Command> {
    Chromium::obtain()?;
    let Chromium { browser, driver } = Chromium::find()?;
    let mut command = cargo_test();
    command.env("CONSISTORY_DIST", folder).env("CONSISTORY_CHROMIUM", browser).env("CHROMEDRIVER", driver);
    Ok(command)
}

/// Returns `cargo test` with the browser tests enabled. The caller selects one of them with `--test`.
pub(crate) fn cargo_test() -> Command {
    let mut command = native_tests::cargo_test();
    command.arg(FEATURE);
    command
}

/// Lets the suite use the other engines, axe and the SCORM runtime. Returns the names of the missing engines.
pub(crate) fn add_engines(suite: &mut Command) -> Result<Vec<&'static str>> {
    ensure_tools()?;
    suite.env("CONSISTORY_AXE", tools::AXE.file("axe.min.js"));
    suite.env("CONSISTORY_SCORM", tools::SCORM.file("dist/scorm12.min.js"));
    suite.env("CONSISTORY_SCORM_SCHEMAS", tools::SCORM_SCHEMAS.file("lib/schemas/definitionFiles/scorm12edition"));
    suite.env("CONSISTORY_XMLLINT", tools::XMLLINT.file("index-node.js"));
    let mut missing = Vec::new();
    for (engine, outcome) in [("firefox", add_firefox(suite)), ("webkit", add_webkit(suite))] {
        if optional(&format!("the tests in {engine}"), outcome)?.is_none() {
            missing.push(engine);
        }
    }
    Ok(missing)
}

/// Turns the error of a missing browser into a note that `tests` are skipped. In CI it stays an error.
fn optional<T>(tests: &str, found: Result<T>) -> Result<Option<T>> {
    optional_unless(variable("CI").is_some(), tests, found)
}

fn optional_unless<T>(is_required: bool, tests: &str, found: Result<T>) -> Result<Option<T>> {
    match found {
        Err(error) if !is_required => {
            progress::skipped(tests, &format!("{error:#}"));
            Ok(None)
        }
        found => found.map(Some),
    }
}

fn add_firefox(suite: &mut Command) -> Result<()> {
    let on_macos = || Some(PathBuf::from("/Applications/Firefox.app/Contents/MacOS/firefox"));
    let on_windows = || Some(variable("ProgramFiles")?.join("Mozilla Firefox/firefox.exe"));
    let browser = variable("CONSISTORY_FIREFOX")
        .or_else(|| ["firefox-esr", "firefox"].into_iter().find_map(process::find_on_path))
        .or_else(|| on_macos().into_iter().chain(on_windows()).find(|file| file.is_file()))
        .context("Firefox was not found; install it (Debian: firefox-esr), or set CONSISTORY_FIREFOX to its path")?;
    suite.env("CONSISTORY_FIREFOX", browser).env("GECKODRIVER", tools::GECKODRIVER.program("geckodriver"));
    Ok(())
}

fn add_webkit(suite: &mut Command) -> Result<()> {
    let missing = "WebKitGTK's driver or Xvfb was not found; they need Linux (Debian: webkit2gtk-driver and xvfb)";
    let driver = process::find_on_path("Xvfb").and(process::find_on_path("WebKitWebDriver")).context(missing)?;
    suite.env("WEBKITDRIVER", driver).env("CONSISTORY_MINIBROWSER", mini_browser()?);
    Ok(())
}

fn variable(name: &str) -> Option<PathBuf> {
    env::var_os(name).filter(|value| !value.is_empty()).map(PathBuf::from)
}

/// Returns the paths at which the installers for macOS and Windows put Chrome and Chromium.
fn installed_chromiums(variable: impl Fn(&str) -> Option<PathBuf>) -> Vec<PathBuf> {
    let macos = [Some("/".into()), variable("HOME")].map(|folder| (folder, CHROMIUM_ON_MACOS));
    let windows =
        ["ProgramFiles", "ProgramFiles(x86)", "LOCALAPPDATA"].map(|name| (variable(name), CHROMIUM_ON_WINDOWS));
    let folders = macos.into_iter().chain(windows).filter_map(|(folder, files)| Some((folder?, files)));
    folders.flat_map(|(folder, files)| files.map(|file| folder.join(file))).collect()
}

fn major_version_of(program: &Path) -> Option<u32> {
    major_version(&process::try_capture(Command::new(program).arg("--version"))?)
}

fn major_version(output: &str) -> Option<u32> {
    output.split_whitespace().find_map(|word| word.split_once('.')?.0.parse().ok())
}

/// Finds `MiniBrowser`, which the `WebKitGTK` driver launches. Its folder depends on the architecture and the API
/// version.
fn mini_browser() -> Result<PathBuf> {
    let folders = ["/usr/lib", "/usr/lib64", "/usr/libexec"].map(Path::new);
    let parents = folders.iter().flat_map(|folder| [vec![folder.to_path_buf()], subfolders(folder)].concat());
    let is_webkit = |folder: &PathBuf| folder.file_name().unwrap_or_default().to_string_lossy().starts_with("webkit");
    let programs =
        parents.flat_map(|folder| subfolders(&folder)).filter(is_webkit).map(|folder| folder.join("MiniBrowser"));
    // The newest API version sorts last.
    programs.filter(|program| program.is_file()).max().context(
        "WebKitGTK's MiniBrowser was not found under /usr/lib; it comes with the driver (Debian package webkit2gtk-driver)",
    )
}

fn subfolders(folder: &Path) -> Vec<PathBuf> {
    let Ok(entries) = std::fs::read_dir(folder) else { return Vec::new() };
    entries.filter_map(|entry| Some(entry.ok()?.path())).filter(|path| path.is_dir()).collect()
}

#[cfg(test)]
mod tests {
    use anyhow::anyhow;

    use super::*;

    #[test]
    fn chrome_is_looked_for_where_its_installers_put_it() {
        let paths = installed_chromiums(|name| (name == "LOCALAPPDATA").then(|| "C:/Local".into()));
        for path in [
            "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
            "C:/Local/Google/Chrome/Application/chrome.exe",
        ] {
            assert!(paths.contains(&path.into()), "{path} in {paths:?}");
        }
    }

    #[test]
    fn reads_the_major_version_of_browsers_and_drivers() {
        assert_eq!(major_version("Google Chrome 156.0.8078.73 \n"), Some(156));
        assert_eq!(major_version("ChromeDriver 99.0.1 (a1.b-refs/branch-heads/4844@{#1})"), Some(99));
        assert_eq!(major_version("Command requires the chromium snap to be installed."), None);
    }

    #[test]
    fn a_missing_browser_is_an_error_only_in_ci() {
        let missing = |is_required| optional_unless::<()>(is_required, "some tests", Err(anyhow!("no browser")));
        assert_eq!(missing(false).unwrap(), None);
        assert_eq!(missing(true).unwrap_err().to_string(), "no browser");
    }
}
