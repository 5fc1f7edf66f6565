//! User actions and queries in one browser. Nothing here is specific to Consistory.

use std::cell::Cell;
use std::fmt::Display;
use std::time::Duration;

use serde_json::{Value, json};
use thirtyfour::components::SelectElement;
use thirtyfour::error::WebDriverResult;
use thirtyfour::{Key, WebDriver, WebElement, WindowHandle};

use crate::engine::{Engine, Settings};
use crate::page::strings;
use crate::session::Session;

/// Defines `find(role, name, group)` and `nameOf(element)`.
const QUERIES: &str = include_str!("find.js");

/// Returns whether an element is in the same position two frames later, or after 100 ms if no frames are rendered.
const IS_STABLE: &str = "const [element, done] = arguments;
    const position = () => { const { left, top } = element.getBoundingClientRect(); return `${left} ${top}`; };
    const before = position();
    const compare = () => done(position() === before);
    const timer = setTimeout(compare, 100);
    requestAnimationFrame(() => requestAnimationFrame(() => { clearTimeout(timer); compare(); }));";

/// A browser that belongs to one test.
///
/// Controls are addressed by ARIA role and accessible name; a name that ends with `*` matches by prefix. Every method
/// panics if the driver reports an error, stops responding, or the test's deadline passes.
pub struct Browser {
    session: Session,
    /// Whether the first window still shows its initial blank page.
    is_blank: Cell<bool>,
}

impl Browser {
    /// Starts a browser, or reuses one that an earlier test has finished with.
    pub fn start(engine: Engine) -> Self {
        Self::start_with(engine, Settings::Default)
    }

    /// Starts a browser with the given user settings.
    pub fn start_with(engine: Engine, settings: Settings) -> Self {
        Self { session: Session::start(engine, settings), is_blank: Cell::new(true) }
    }

    /// Sets how long the whole test may take, counted from the start of the browser. The default is five minutes.
    #[must_use]
    pub fn with_deadline(self, timeout: Duration) -> Self {
        self.session.set_timeout(timeout);
        self
    }

    /// Returns the browser's engine.
    pub fn engine(&self) -> Engine {
        self.session.engine()
    }

    /// Loads a URL in a new document, even if it differs from the current URL only in its fragment.
    pub fn load(&self, address: &str) {
        if !self.is_blank.replace(false) {
            self.session.run("load about:blank", self.webdriver().goto("about:blank"));
        }
        self.session.run(&format!("load {address}"), self.webdriver().goto(address));
        self.session.record_console();
    }

    /// Reloads the page.
    pub fn reload(&self) {
        self.session.run("reload", self.webdriver().refresh());
        self.session.record_console();
    }

    /// Runs a script and returns its result.
    pub fn execute(&self, script: &str, arguments: &[Value]) -> Value {
        self.session.run(script, self.webdriver().execute(script, arguments.to_vec())).json().clone()
    }

    /// Runs a script and returns the value that it passes to its last argument, a callback.
    pub fn execute_async(&self, script: &str, arguments: &[Value]) -> Value {
        self.session.run(script, self.webdriver().execute_async(script, arguments.to_vec())).json().clone()
    }

    /// Runs a script that may call `find(role, name, group)` and `nameOf(element)`, and returns its result.
    pub fn execute_with_queries(&self, script: &str, arguments: &[Value]) -> Value {
        let command = self.webdriver().execute(format!("{QUERIES}\n{script}"), arguments.to_vec());
        self.session.run(script, command).json().clone()
    }

    /// Sends a command of the Chrome `DevTools` Protocol. Chromium only.
    pub fn cdp(&self, command: &str, parameters: Value) -> Value {
        self.session.run(command, self.webdriver().cdp().send_raw(command, parameters))
    }

    /// Returns the console's errors and warnings since the last call, including failed requests. Chromium only.
    pub fn console_problems(&self) -> Vec<String> {
        let entries = self.session.run("read the console", self.webdriver().browser_log());
        entries.iter().map(|entry| format!("{}: {}", entry.level, entry.message)).collect()
    }

    /// Calls `poll` until it returns a value. `condition` completes "wait for …" in the failure message.
    pub fn wait_until<T>(&self, condition: impl Display, poll: impl FnMut() -> Option<T>) -> T {
        self.session.wait_until(&condition.to_string(), poll)
    }

    /// Waits until an element matches a selector. The element need not be visible.
    pub fn wait_for_element(&self, selector: &str) {
        let script = "return document.querySelector(arguments[0]) !== null;";
        self.wait_until(selector, || (self.execute(script, &[json!(selector)]) == json!(true)).then_some(()));
    }

    /// Waits for an element that matches a selector and evaluates `element.<call>`, such as `click()`.
    pub fn call_on(&self, selector: &str, call: &str) {
        let script = format!(
            "const found = document.querySelector(arguments[0]);
            if (found) found.{call};
            return Boolean(found);"
        );
        self.wait_until(selector, || (self.execute(&script, &[json!(selector)]) == json!(true)).then_some(()));
    }

    /// Returns the number of visible controls with this role and name.
    pub fn count(&self, role: &str, name: &str) -> usize {
        let found = self.execute_with_queries("return find(...arguments).length;", &[json!(role), json!(name)]);
        usize::try_from(found.as_u64().unwrap_or(0)).unwrap_or(usize::MAX)
    }

    /// Returns whether a control with this role and name is visible.
    pub fn has(&self, role: &str, name: &str) -> bool {
        self.count(role, name) > 0
    }

    /// Returns whether a control with this role and name is visible inside the named group or region.
    pub fn has_within(&self, role: &str, name: &str, group: &str) -> bool {
        let arguments = [json!(role), json!(name), json!(group)];
        self.execute_with_queries("return find(...arguments).length > 0;", &arguments) == json!(true)
    }

    /// Returns the accessible names of all visible controls with this role.
    pub fn names(&self, role: &str) -> Vec<String> {
        strings(&self.execute_with_queries("return find(arguments[0], '*').map(nameOf);", &[json!(role)]))
    }

    /// Waits for a control and clicks it.
    pub fn click(&self, role: &str, name: &str) {
        self.click_within(role, name, "");
    }

    /// Waits for a control inside the named group or region and clicks it.
    pub fn click_within(&self, role: &str, name: &str, group: &str) {
        self.wait_until(format!("{role} “{name}” to be clicked"), || self.try_click(role, name, group));
    }

    /// Clicks a control if it is visible and not moving. Returns `None` otherwise.
    pub fn try_click(&self, role: &str, name: &str, group: &str) -> Option<()> {
        let element = self.find(role, name, group)?;
        // The driver clicks at coordinates, so it would miss a control that a layout change is moving.
        let is_stable = self.webdriver().execute_async(IS_STABLE, vec![element.to_json().ok()?]);
        if self.session.try_run("check that the control is not moving", is_stable)?.json() != &json!(true) {
            return None;
        }
        let clicked = self.session.try_run("click", element.click());
        if clicked.is_none() {
            // WebKit's driver does not scroll to a control that is partly visible, even if its centre is hidden.
            let script = "arguments[0].scrollIntoView({ block: 'center' })";
            self.session.try_run("scroll", self.webdriver().execute(script, vec![element.to_json().ok()?]));
        }
        clicked
    }

    /// Waits for a control and focuses it.
    pub fn focus(&self, role: &str, name: &str) {
        // The page may replace the control between the two commands.
        self.wait_until(format!("{role} “{name}” to be focused"), || {
            self.session.try_run("focus", self.find(role, name, "")?.focus())
        });
    }

    /// Waits for a control and moves the pointer onto it.
    pub fn hover(&self, role: &str, name: &str) {
        self.hover_within(role, name, "");
    }

    /// Moves the pointer over a control of the group that has this accessible name.
    pub fn hover_within(&self, role: &str, name: &str, group: &str) {
        self.wait_until(format!("{role} “{name}” to be hovered"), || {
            let element = self.find(role, name, group)?;
            // By default a pointer move takes 250 ms.
            let actions = self.webdriver().action_chain_with_delay(None, Some(Duration::ZERO));
            self.session.try_run("move the pointer", actions.move_to_element_center(&element).perform())
        });
    }

    /// Waits for an element that matches `selector` and whose text or SVG title is `text`, and moves the pointer onto
    /// it. This is for elements that have no ARIA role.
    pub fn point_at(&self, selector: &str, text: &str) {
        let script = "const element = [...document.querySelectorAll(arguments[0])]
              .find((one) => (one.querySelector('title') ?? one).textContent === arguments[1]);
            const box = element?.getBoundingClientRect();
            return box ? [box.left + box.width / 2, box.top + box.height / 2].map(Math.round) : null;";
        let [x, y] = self.wait_until(format!("“{text}” in {selector}"), || {
            let centre = self.execute(script, &[json!(selector), json!(text)]);
            Some([centre[0].as_i64()?, centre[1].as_i64()?])
        });
        let actions = self.webdriver().action_chain_with_delay(None, Some(Duration::ZERO));
        self.session.run("move the pointer", actions.move_to(x, y).perform());
    }

    /// Clicks whatever is under the pointer.
    pub fn click_in_place(&self) {
        self.session.run("click", self.webdriver().action_chain().click().perform());
    }

    /// Drags horizontally across a control. `from` and `to` are fractions of its width.
    pub fn drag_along(&self, role: &str, name: &str, [from, to]: [f64; 2]) {
        self.drag_over(role, name, [from, 0.5], [to, 0.5]);
    }

    /// Drags between two points of a control, which are given as fractions of its width and height.
    pub fn drag_over(&self, role: &str, name: &str, from: [f64; 2], to: [f64; 2]) {
        let element = self.get(role, name);
        // The driver's own measurement leaves out transforms.
        let script = "const { width, height } = arguments[0].getBoundingClientRect(); return [width, height];";
        let size = self.execute(script, &[element.to_json().expect("an element has a reference")]);
        let [width, height] = [0, 1].map(|index| size[index].as_f64().expect("a length"));
        #[expect(clippy::cast_possible_truncation, reason = "window coordinates are small")]
        let offset = |[x, y]: [f64; 2]| [(width * (x - 0.5)) as i64, (height * (y - 0.5)) as i64];
        let [x, y] = offset(from);
        let to = offset(to);
        let actions = self.webdriver().action_chain().move_to_element_with_offset(&element, x, y).click_and_hold();
        self.session.run("drag", actions.move_by_offset(to[0] - x, to[1] - y).release().perform());
    }

    /// Selects the option with this text in the named `<select>`.
    pub fn select(&self, list: &str, option: &str) {
        self.wait_until(format!("option “{option}” of “{list}” to be selected"), || {
            let element = self.find("combobox", list, "")?;
            self.session
                .try_run("select", async { SelectElement::new(&element).await?.select_by_exact_text(option).await })
        });
    }

    /// Returns the value of a text field or `<select>`.
    pub fn value(&self, role: &str, name: &str) -> String {
        let element = self.get(role, name);
        self.session.run(&format!("read {role} “{name}”"), element.prop("value")).unwrap_or_default()
    }

    /// Replaces the content of a text field by typing.
    pub fn fill(&self, name: &str, text: &str) {
        let field = self.get("textbox", name);
        // The driver's own "clear" fires no `input` event, so a render before the first key would restore the old text.
        let clear = "arguments[0].value = ''; arguments[0].dispatchEvent(new Event('input', { bubbles: true }));";
        self.session.run(&format!("type {text:?} into “{name}”"), async {
            self.webdriver().execute(clear, vec![field.to_json()?]).await?;
            field.send_keys(text).await
        });
    }

    /// Presses and releases each key in turn.
    pub fn send_keys(&self, keys: &str) {
        self.session.run(&format!("type {keys:?}"), self.webdriver().action_chain().send_keys(keys).perform());
    }

    /// Presses and releases one key.
    pub fn press_key(&self, key: &Key) {
        let actions = self.webdriver().action_chain().send_keys(key.value().to_string());
        self.session.run(&format!("press {key:?}"), actions.perform());
    }

    /// Presses a key while a modifier is held.
    pub fn press_chord(&self, modifier: &Key, key: char) {
        let actions = self.webdriver().action_chain().key_down(modifier.value());
        let actions = actions.send_keys(key.to_string()).key_up(modifier.value());
        self.session.run(&format!("press {modifier:?}+{key:?}"), actions.perform());
    }

    /// Opens a window and switches to it. Returns the handle of the previous window.
    pub fn open_window(&self) -> WindowHandle {
        self.switch_to_new(self.webdriver().new_window())
    }

    /// Opens a tab in front of the current one and switches to it. Returns the handle of the previous tab.
    pub fn open_tab(&self) -> WindowHandle {
        self.switch_to_new(self.webdriver().new_tab())
    }

    /// Switches to a window or tab. Returns the handle of the previous one.
    pub fn switch_to(&self, other: WindowHandle) -> WindowHandle {
        self.switch_to_new(async { Ok(other) })
    }

    /// Returns the windows and tabs besides the current one.
    pub fn other_windows(&self) -> Vec<WindowHandle> {
        self.session.run("list the windows", async {
            let current = self.webdriver().window().await?;
            Ok(self.webdriver().windows().await?.into_iter().filter(|window| *window != current).collect())
        })
    }

    /// Closes the current window and switches to another.
    pub fn close_window_and_switch_to(&self, other: WindowHandle) {
        self.session.run("close the window", async {
            self.webdriver().close_window().await?;
            self.webdriver().switch_to_window(other).await
        });
    }

    /// Waits for the page's first frame and switches to it.
    pub fn enter_frame(&self) {
        self.wait_until("a frame", || self.session.try_run("enter the frame", self.webdriver().enter_frame(0)));
        self.session.record_console();
    }

    /// Switches back to the top-level page.
    pub fn leave_frame(&self) {
        self.session.run("leave the frame", self.webdriver().enter_default_frame());
    }

    /// Sets the size of the viewport in CSS pixels.
    pub fn resize(&self, width: u32, height: u32) {
        if self.engine() == Engine::Chromium {
            // A Chromium window cannot be as narrow as a phone.
            let size = json!({ "width": width, "height": height, "deviceScaleFactor": 1, "mobile": false });
            self.cdp("Emulation.setDeviceMetricsOverride", size);
            return;
        }
        let border = self.execute("return [outerWidth - innerWidth, outerHeight - innerHeight]", &[]);
        let border = [0, 1].map(|axis| u32::try_from(border[axis].as_i64().unwrap_or(0)).unwrap_or(0));
        self.session.run("resize", self.webdriver().set_window_rect(0, 0, width + border[0], height + border[1]));
    }

    /// Waits for pending layout, and skips animations to their end.
    pub fn settle(&self) {
        let script = "const done = arguments[0];
            requestAnimationFrame(() => requestAnimationFrame(() => setTimeout(() => {
              for (const animation of document.getAnimations()) animation.finish();
              done();
            })));";
        self.execute_async(script, &[]);
    }

    /// Returns a PNG screenshot of the viewport.
    pub fn screenshot(&self) -> Vec<u8> {
        self.session.run("take a screenshot", self.webdriver().screenshot_as_png())
    }

    fn webdriver(&self) -> &WebDriver {
        self.session.webdriver()
    }

    fn switch_to_new(&self, open: impl Future<Output = WebDriverResult<WindowHandle>>) -> WindowHandle {
        self.session.run("open a window", async {
            let previous = self.webdriver().window().await?;
            self.webdriver().switch_to_window(open.await?).await?;
            Ok(previous)
        })
    }

    fn find(&self, role: &str, name: &str, group: &str) -> Option<WebElement> {
        let script = format!("{QUERIES}\nreturn find(...arguments)[0] ?? null;");
        let arguments = vec![json!(role), json!(name), json!(group)];
        let found = self.session.try_run("find the control", self.webdriver().execute(script, arguments))?;
        if found.json().is_null() { None } else { found.element().ok() }
    }

    fn get(&self, role: &str, name: &str) -> WebElement {
        self.wait_until(format!("{role} “{name}”"), || self.find(role, name, ""))
    }
}
