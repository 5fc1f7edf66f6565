//! One test's use of a browser: time limits, a log of its steps, and the report of a failure.

use std::cell::{Cell, RefCell};
use std::time::Duration;

use thirtyfour::WebDriver;
use thirtyfour::error::{WebDriverErrorInner, WebDriverResult};

use crate::artifacts::Artifacts;
use crate::engine::{Engine, Settings};
use crate::instance::{COMMAND_TIMEOUT, Instance, Permit};
use crate::stopwatch::Stopwatch;

/// How long a test may take once it has its browser. On a busy machine, tests take up to ten times as long as usual.
const TEST_TIMEOUT: Duration = Duration::from_mins(5);
/// How long a test waits for one condition.
const WAIT_TIMEOUT: Duration = Duration::from_mins(1);
/// How long each command for a failure report may take.
const REPORT_TIMEOUT: Duration = Duration::from_secs(5);

/// Returns the URL, the root element's attributes and the start of the visible text.
const DESCRIBE_PAGE: &str = "const root = document.documentElement;
    const attributes = [...root.attributes].map((one) => `${one.name}=${one.value.slice(0, 80)}`).join(' ');
    return `at ${location.href.slice(0, 200)}\\n<html ${attributes}>\\n${document.body?.innerText.slice(0, 1200)}`;";

/// Copies the document's console messages and uncaught errors into `window.recordedConsole`.
const RECORD_CONSOLE: &str = "if (window.recordedConsole) return;
    const lines = (window.recordedConsole = []);
    for (const level of ['debug', 'log', 'info', 'warn', 'error']) {
      const original = console[level];
      console[level] = (...values) => {
        lines.push(`console.${level}: ${values.map(String).join(' ')}`);
        original.apply(console, values);
      };
    }
    addEventListener('error', (event) => lines.push(`uncaught: ${event.message} ${event.error?.stack ?? ''}`));
    addEventListener('unhandledrejection', (event) => lines.push(`unhandled rejection: ${event.reason}`));";
const READ_CONSOLE: &str = "return window.recordedConsole?.join('\\n')";

/// A browser that belongs to one test.
///
/// Dropping it returns the browser to the pool. During a panic it reports the failure and kills the browser instead.
pub(crate) struct Session {
    /// `None` only while the session is dropped.
    instance: Option<Instance>,
    stopwatch: Stopwatch,
    timeout: Cell<Duration>,
    /// The conditions that the test is waiting for, outermost first.
    waits: RefCell<Vec<String>>,
    /// A timestamped line for each wait, each command outside a wait, and each ignored error.
    steps: RefCell<Vec<String>>,
    _permit: Permit,
}

impl Session {
    pub(crate) fn start(engine: Engine, settings: Settings) -> Self {
        let permit = Permit::acquire();
        Self {
            instance: Some(Instance::acquire(engine, settings)),
            stopwatch: Stopwatch::start(),
            timeout: Cell::new(TEST_TIMEOUT),
            waits: RefCell::default(),
            steps: RefCell::default(),
            _permit: permit,
        }
    }

    pub(crate) fn engine(&self) -> Engine {
        self.instance().engine
    }

    pub(crate) fn webdriver(&self) -> &WebDriver {
        &self.instance().webdriver
    }

    pub(crate) fn set_timeout(&self, timeout: Duration) {
        self.timeout.set(timeout);
    }

    /// Starts recording the current document's console in `WebKit`, which prints no console messages under automation.
    pub(crate) fn record_console(&self) {
        if self.engine() == Engine::WebKit {
            self.try_run("record the console", self.webdriver().execute(RECORD_CONSOLE, Vec::new()));
        }
    }

    /// Runs a driver command, and fails the test if it returns an error or takes too long.
    pub(crate) fn run<T>(&self, step: &str, command: impl Future<Output = WebDriverResult<T>>) -> T {
        self.send(step, command).unwrap_or_else(|error| self.fail(step, &error.to_string()))
    }

    /// Runs a driver command that may fail because the page is changing, and returns `None` if it does.
    ///
    /// Fails the test if the browser has crashed or hangs, since waiting longer would not help.
    pub(crate) fn try_run<T>(&self, step: &str, command: impl Future<Output = WebDriverResult<T>>) -> Option<T> {
        use WebDriverErrorInner::{HttpError, InvalidSessionId, ScriptTimeout, Timeout};
        let error = match self.send(step, command) {
            Ok(value) => return Some(value),
            Err(error) => error,
        };
        if matches!(error.as_inner(), HttpError(_) | InvalidSessionId(_) | ScriptTimeout(_) | Timeout(_)) {
            self.fail(step, &error.to_string());
        }
        self.log(&format!("ignored: {step}: {error}"));
        None
    }

    /// Calls `poll` until it returns a value, and fails the test after [`WAIT_TIMEOUT`].
    pub(crate) fn wait_until<T>(&self, condition: &str, poll: impl FnMut() -> Option<T>) -> T {
        let step = format!("wait for {condition}");
        self.log(&step);
        self.waits.borrow_mut().push(step.clone());
        let value = self.stopwatch.poll(&self.instance().runtime, WAIT_TIMEOUT, poll);
        self.waits.borrow_mut().pop();
        value.unwrap_or_else(|| self.fail(&step, &format!("timed out after {WAIT_TIMEOUT:?}")))
    }

    fn instance(&self) -> &Instance {
        self.instance.as_ref().expect("the instance is only taken on drop")
    }

    fn send<T>(&self, step: &str, command: impl Future<Output = T>) -> T {
        if self.waits.borrow().is_empty() {
            self.log(step);
        }
        let remaining = self.timeout.get().saturating_sub(self.stopwatch.elapsed());
        let response = self.stopwatch.block_on(&self.instance().runtime, remaining.min(COMMAND_TIMEOUT), command);
        response.unwrap_or_else(|| {
            if remaining < COMMAND_TIMEOUT {
                self.fail(step, &format!("the test exceeded its deadline of {:?}", self.timeout.get()))
            }
            self.fail(step, &format!("the driver did not respond within {COMMAND_TIMEOUT:?}"))
        })
    }

    fn log(&self, step: &str) {
        self.steps.borrow_mut().push(format!("{:8.3} s  {}\n", self.stopwatch.elapsed().as_secs_f64(), one_line(step)));
    }

    fn fail(&self, step: &str, reason: &str) -> ! {
        let mut path = self.waits.take();
        path.push(one_line(step));
        panic!("{:?}: {reason}\nin step: {}", self.engine(), path.join(" > "));
    }

    /// Prints the state of the page, and saves the console output, the steps and a screenshot.
    fn report_failure(&self) {
        let Instance { runtime, webdriver, driver, .. } = self.instance();
        let artifacts = Artifacts::create();
        let query = |script: &str| {
            let result = self.stopwatch.block_on(runtime, REPORT_TIMEOUT, webdriver.execute(script, Vec::new()));
            result?.ok()?.json().as_str().map(str::to_owned)
        };
        let mut console = driver.output();
        match self.stopwatch.block_on(runtime, REPORT_TIMEOUT, webdriver.screenshot_as_png()) {
            Some(screenshot) => {
                eprintln!("{}", query(DESCRIBE_PAGE).unwrap_or_default());
                console.extend(query(READ_CONSOLE).unwrap_or_default().bytes());
                match screenshot {
                    Ok(png) => artifacts.save("screenshot.png", &png),
                    Err(error) => eprintln!("no screenshot: {error}"),
                }
            }
            None => eprintln!("no screenshot: the browser does not respond"),
        }
        artifacts.save("console.log", &console);
        artifacts.save("steps.log", self.steps.borrow().concat().as_bytes());
    }
}

impl Drop for Session {
    fn drop(&mut self) {
        if std::thread::panicking() {
            self.report_failure();
        } else if let Some(instance) = self.instance.take() {
            instance.release();
        }
    }
}

/// Collapses whitespace and truncates, because a step may be a whole script.
fn one_line(step: &str) -> String {
    step.split_whitespace().flat_map(|word| [" ", word]).flat_map(str::chars).skip(1).take(200).collect()
}
