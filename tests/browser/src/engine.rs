//! The three browser engines, with their drivers and `WebDriver` capabilities.

use std::ffi::OsString;
use std::path::Path;

use serde_json::{Value, json};
use thirtyfour::Capabilities;

/// A browser engine.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Engine {
    /// Chromium, headless.
    Chromium,
    /// Firefox ESR, headless.
    Firefox,
    /// `MiniBrowser` of `WebKitGTK`, on a virtual display.
    WebKit,
}

/// User settings that can only be chosen when the browser starts.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Launch {
    /// The browser's defaults.
    #[default]
    Plain,
    /// The user prefers reduced motion.
    ReducedMotion,
    /// The user prefers a dark colour scheme.
    Dark,
    /// The default font size is 32 pixels. Chromium only.
    LargeLetters,
}

impl Engine {
    /// Returns the driver's executable and the arguments that make it listen on `port`.
    pub(crate) fn driver(self, port: u16) -> (OsString, Vec<String>) {
        match self {
            Self::Chromium => (given("CHROMEDRIVER"), vec![format!("--port={port}"), "--log-level=SEVERE".to_owned()]),
            Self::Firefox => {
                // By default all Firefox instances share one WebSocket port; 0 picks a free one.
                let ports = [format!("--port={port}"), "--websocket-port=0".to_owned()];
                (given("GECKODRIVER"), [&ports[..], &["--log=error".to_owned()]].concat())
            }
            Self::WebKit => (given("WEBKITDRIVER"), vec![format!("--port={port}")]),
        }
    }

    /// Returns the capabilities to request from the driver. `profile` is an empty directory for the browser's profile.
    pub(crate) fn capabilities(self, launch: Launch, profile: &Path) -> Capabilities {
        let options = match self {
            Self::Chromium => ("goog:chromeOptions", chromium(launch, profile)),
            Self::Firefox => ("moz:firefoxOptions", firefox(launch)),
            Self::WebKit => ("webkitgtk:browserOptions", webkit()),
        };
        let mut capabilities = serde_json::Map::new();
        capabilities.insert(options.0.to_owned(), options.1);
        // The page never opens a native alert, so one that appears fails the test.
        capabilities.insert("unhandledPromptBehavior".to_owned(), json!("dismiss and notify"));
        capabilities.into()
    }
}

fn chromium(launch: Launch, profile: &Path) -> Value {
    let mut arguments: Vec<String> = [
        "--headless=new",
        "--no-sandbox",
        "--disable-gpu",
        "--disable-quic",
        "--disable-dev-shm-usage",
        "--no-first-run",
        "--disable-background-networking",
        "--disable-component-update",
        "--disable-sync",
        "--lang=en-US",
        "--window-size=1440,1000",
    ]
    .map(str::to_owned)
    .to_vec();
    arguments.push(format!("--user-data-dir={}", profile.display()));
    let mut letters = 16;
    match launch {
        Launch::Plain => {}
        Launch::ReducedMotion => arguments.push("--force-prefers-reduced-motion".to_owned()),
        Launch::Dark => arguments.push("--force-dark-mode".to_owned()),
        Launch::LargeLetters => letters = 32,
    }
    let preferences = json!({ "webkit": { "webprefs": { "default_font_size": letters } } });
    json!({ "binary": given_text("CONSISTORY_CHROMIUM"), "args": arguments, "prefs": preferences })
}

fn firefox(launch: Launch) -> Value {
    let reduced = i32::from(launch == Launch::ReducedMotion);
    let dark = i32::from(launch == Launch::Dark);
    json!({
        "binary": given_text("CONSISTORY_FIREFOX"),
        "args": ["-headless", "--width=1440", "--height=1000"],
        "prefs": {
            "ui.prefersReducedMotion": reduced,
            "ui.systemUsesDarkTheme": dark,
            "intl.accept_languages": "en-US, en",
            // Turn off background network traffic.
            "app.update.enabled": false,
            "browser.safebrowsing.enabled": false,
            "datareporting.policy.dataSubmissionEnabled": false,
            "network.captive-portal-service.enabled": false,
            "network.connectivity-service.enabled": false,
        },
    })
}

fn webkit() -> Value {
    json!({ "binary": given_text("CONSISTORY_MINIBROWSER"), "args": ["--automation"] })
}

/// Returns an environment variable that `cargo xtask test` sets for the suite, and panics if it is missing.
pub(crate) fn given(name: &str) -> OsString {
    std::env::var_os(name).unwrap_or_else(|| {
        panic!("{name} is not set; `cargo xtask test --only browsers` runs this suite with all it needs")
    })
}

fn given_text(name: &str) -> String {
    given(name).to_string_lossy().into_owned()
}
