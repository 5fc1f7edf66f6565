//! Sets up the browser suite's environment: drivers, browsers, the built page, and a virtual display for `WebKit`.

use std::ffi::OsString;
use std::io::{BufRead, BufReader};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};

use anyhow::{Context, Result};

use crate::tools::debian;
use crate::{process, repository, tools};

/// The package name of the browser suite.
pub(crate) const PACKAGE: &str = "consistory-browser-tests";

/// The environment for one run of the suite. Dropping it stops the virtual display.
pub(crate) struct Browsers {
    environment: Vec<(&'static str, OsString)>,
    _display: Display,
}

/// Installs any missing tools that the suite needs.
pub(crate) fn ensure_tools() -> Result<()> {
    debian::ensure()?;
    tools::GECKODRIVER.ensure()?;
    tools::AXE.ensure()
}

/// Returns the folder in which the suite expects the Trunk build.
pub(crate) fn trunk_dist() -> PathBuf {
    repository::root().join("target/trunk-dist")
}

/// Returns the path of Chromium's driver, which the wasm tests also use.
pub(crate) fn chromedriver() -> Result<PathBuf> {
    on_path("chromedriver")
}

/// Returns the path of Chromium.
pub(crate) fn chromium() -> Result<PathBuf> {
    on_path("chromium")
}

impl Browsers {
    /// Installs missing tools, locates the browsers and drivers, and starts the virtual display.
    pub(crate) fn start() -> Result<Self> {
        ensure_tools()?;
        let display = Display::start()?;
        let environment = vec![
            ("CHROMEDRIVER", chromedriver()?.into()),
            ("GECKODRIVER", tools::GECKODRIVER.program("geckodriver").into()),
            ("WEBKITDRIVER", on_path("WebKitWebDriver")?.into()),
            ("CONSISTORY_CHROMIUM", chromium()?.into()),
            ("CONSISTORY_FIREFOX", on_path("firefox-esr")?.into()),
            ("CONSISTORY_MINIBROWSER", mini_browser()?.into()),
            ("CONSISTORY_AXE", tools::AXE.file("axe.min.js").into()),
            ("CONSISTORY_DIST", repository::dist().into()),
            ("CONSISTORY_TRUNK_DIST", trunk_dist().into()),
            ("DISPLAY", display.name.clone().into()),
            // Running as root in a virtual display, WebKit has no GPU and cannot use its sandbox.
            ("WEBKIT_DISABLE_COMPOSITING_MODE", "1".into()),
            ("WEBKIT_DISABLE_SANDBOX_THIS_IS_DANGEROUS", "1".into()),
            // In compiled wasm, WebKitGTK 2.50 on x86-64 moves the stack pointer above a function's locals for one
            // instruction after each call, and a signal at that moment overwrites them. The JIT sends a signal for each
            // compiled function. Without concurrent JIT, the signals arrive only while the page is waiting for the
            // compiler.
            ("JSC_useConcurrentJIT", "0".into()),
        ];
        Ok(Self { environment, _display: display })
    }

    /// Sets the suite's environment variables on `command`.
    pub(crate) fn set_env(&self, command: &mut Command) {
        let variables = self.environment.iter();
        command.envs(variables.map(|(name, value)| (name, value)));
    }
}

fn on_path(program: &str) -> Result<PathBuf> {
    process::find_on_path(program).with_context(|| format!("{program} is not on PATH"))
}

/// Finds `MiniBrowser`, which the `WebKitGTK` driver launches. Its folder depends on the architecture and the API
/// version.
fn mini_browser() -> Result<PathBuf> {
    let folders = ["/usr/lib", "/usr/lib64", "/usr/libexec"].map(Path::new);
    let mut found: Vec<PathBuf> = folders
        .iter()
        .flat_map(|folder| [vec![folder.to_path_buf()], subfolders(folder)].concat())
        .flat_map(|folder| subfolders(&folder))
        .filter(|folder| {
            let name = folder.file_name().unwrap_or_default();
            name.to_string_lossy().starts_with("webkit")
        })
        .map(|folder| folder.join("MiniBrowser"))
        .filter(|program| program.is_file())
        .collect();
    found.sort();
    // The newest API version sorts last.
    found.pop().context(
        "WebKitGTK's MiniBrowser was not found under /usr/lib; it comes with the driver (Debian package webkit2gtk-driver)",
    )
}

fn subfolders(folder: &Path) -> Vec<PathBuf> {
    let Ok(entries) = std::fs::read_dir(folder) else {
        return Vec::new();
    };
    entries.filter_map(|entry| Some(entry.ok()?.path())).filter(|path| path.is_dir()).collect()
}

/// A virtual X display, stopped on drop.
struct Display {
    server: Child,
    /// The value for `DISPLAY`, such as `:1`.
    name: String,
}

impl Display {
    fn start() -> Result<Self> {
        // With `-displayfd 1`, the server picks a free display number and prints it once it accepts connections.
        let mut server = Command::new("Xvfb")
            .args(["-displayfd", "1", "-screen", "0", "1440x1000x24"])
            .args(["-nolisten", "tcp"])
            .stdin(Stdio::null())
            .stdout(Stdio::piped())
            .stderr(Stdio::null())
            .spawn()
            .context("could not start Xvfb, the virtual display that WebKit needs")?;
        let output = server.stdout.take();
        // Constructed here so that `Drop` also stops the server on an early return.
        let mut display = Self { server, name: String::new() };
        let mut number = String::new();
        BufReader::new(output.context("Xvfb has no standard output")?)
            .read_line(&mut number)
            .context("Xvfb did not report its display number")?;
        let number: u32 =
            number.trim().parse().context("Xvfb exited during startup; run `Xvfb -displayfd 1` to see why")?;
        display.name = format!(":{number}");
        Ok(display)
    }
}

impl Drop for Display {
    fn drop(&mut self) {
        // Errors are ignored because the server may already have exited.
        let _ = self.server.kill();
        let _ = self.server.wait();
    }
}
