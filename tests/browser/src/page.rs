//! A page object for Consistory. Controls are addressed by their English labels.

use serde_json::{Value, json};

use crate::browser::Browser;

/// The accessible name of the playback controls. Node cards also have a "Pause" button.
const PLAYBACK: &str = "Playback";
/// An expression for the text of every error notice.
const ERROR_NOTICES: &str =
    "[...document.querySelectorAll('.notice-problem .notice-text')].map((one) => one.textContent)";

/// A name in English and in Chinese.
type Names = [&'static str; 2];

const SIDE_PANEL: Names = ["Side panel", "侧边面板"];
const EXPLAIN: Names = ["Explain", "解释"];
const HISTORY: Names = ["History", "历史"];
const SETTINGS: Names = ["Settings", "设置"];
/// The number of the protocol's own tab in [`HISTORY`].
const STATE_TAB: usize = 3;
/// Each content of the side panel, with its panel and, in [`HISTORY`], the number of its tab.
const CONTENTS: [(Names, Names, Option<usize>); 13] = [
    (["Walkthrough", "讲解"], EXPLAIN, None),
    (["Properties", "性质"], EXPLAIN, None),
    (["Details", "详情"], EXPLAIN, None),
    (["Algorithm", "算法"], ["Algorithm", "算法"], None),
    (["Sequence", "时序图"], HISTORY, Some(1)),
    (["Operations", "操作"], HISTORY, Some(2)),
    (["Compare", "对比"], HISTORY, Some(STATE_TAB)),
    (["Events", "事件"], HISTORY, Some(4)),
    (["Messages", "消息"], HISTORY, Some(4)),
    (["Space-time", "时空图"], HISTORY, Some(5)),
    (["What if?", "换个设置"], SETTINGS, None),
    (["Parameters", "参数"], SETTINGS, None),
    (["Rules", "规则"], SETTINGS, None),
];
/// The entries of the header's menu of tools.
const TOOLS: [&str; 6] = ["Laboratory", "实验室", "Write code", "编写代码", "Check a history", "检查历史记录"];

/// The Consistory page in the browser's current window or frame.
pub struct Page<'browser> {
    browser: &'browser Browser,
}

/// The position of a paused run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Position {
    /// Virtual time in microseconds.
    pub time_us: u64,
    /// The number of events processed so far.
    pub steps: u64,
    /// The digest of the run up to this position.
    pub digest: String,
}

impl<'browser> Page<'browser> {
    /// Loads `address` and waits until the page is ready.
    pub fn open(browser: &'browser Browser, address: &str) -> Self {
        browser.load(address);
        Self::attach(browser)
    }

    /// Waits until the page in the current window or frame is ready.
    pub fn attach(browser: &'browser Browser) -> Self {
        let page = Self { browser };
        browser.wait_until("the page to be ready", || (page.attribute("data-ready")? == "true").then_some(()));
        page
    }

    /// Returns the browser that shows the page.
    pub fn browser(&self) -> &'browser Browser {
        self.browser
    }

    /// Returns an attribute of the root element.
    pub fn attribute(&self, name: &str) -> Option<String> {
        let script = "return document.documentElement.getAttribute(arguments[0])";
        self.browser.execute(script, &[json!(name)]).as_str().map(str::to_owned)
    }

    /// Waits until the run is open and paused.
    pub fn wait_until_paused(&self) {
        self.position();
    }

    /// Waits until the run is paused and returns its position.
    pub fn position(&self) -> Position {
        self.wait_for_position("the run to pause", |_| true)
    }

    /// Waits until the run is paused at a position that satisfies `condition`, and returns that position.
    pub fn wait_for_position(&self, what: &str, condition: impl Fn(&Position) -> bool) -> Position {
        let script = "const { time, steps, digest } = document.documentElement.dataset; return [time, steps, digest];";
        self.browser.wait_until(what, || {
            let values = self.browser.execute(script, &[]);
            let number = |index: usize| values[index].as_str()?.parse().ok();
            let position = Position { time_us: number(0)?, steps: number(1)?, digest: values[2].as_str()?.to_owned() };
            condition(&position).then_some(position)
        })
    }

    /// Opens the run that a URL fragment names, without reloading the page.
    pub fn set_fragment(&self, fragment: &str) {
        self.browser.execute("location.hash = arguments[0]", &[json!(fragment)]);
    }

    /// Waits for the share dialog's text field and puts a scenario into it. Works in any language.
    pub fn paste(&self, text: &str) {
        let script = "const field = document.getElementById('open-text');
            if (field) field.value = arguments[0];
            field?.dispatchEvent(new InputEvent('input', { bubbles: true }));
            return Boolean(field);";
        self.browser.wait_until("the field for a link or a scenario", || {
            (self.browser.execute(script, &[json!(text)]) == json!(true)).then_some(())
        });
    }

    /// Opens a scenario through the share dialog and waits until it has loaded.
    pub fn open_scenario(&self, text: &str) {
        self.browser.click("button", "Share link");
        self.paste(text);
        self.browser.click("button", "Open");
        self.browser.wait_until("the pasted scenario to open", || {
            let is_closed = self.browser.execute("return !document.getElementById('open-text')", &[]) == json!(true);
            // A run that is too large has no link.
            self.attribute("data-link").filter(|link| is_closed && (link.starts_with("#/s/") || link.is_empty()))
        });
    }

    /// Returns the name of the side panel's content: of its expanded section, or else of its tab.
    pub fn open_panel(&self) -> Option<String> {
        let script = "const tab = document.querySelector('.side:not([hidden]) .side-panel:not([hidden])');
            const section = tab?.querySelector('.side-section-title[aria-expanded=true]');
            return section?.textContent ?? tab?.getAttribute('aria-label') ?? null";
        self.browser.execute(script, &[]).as_str().map(str::to_owned)
    }

    /// Shows a tab or a section of the side panel. Works in any language.
    pub fn show_panel(&self, name: &str) {
        let Some((_, panel, tab)) = CONTENTS.into_iter().find(|(names, ..)| names.contains(&name)) else {
            self.show_state_panel();
            return self.browser.wait_until(name, || (self.open_panel()? == name).then_some(()));
        };
        if self.open_panel().as_deref() == Some(name) {
            return;
        }
        self.show_tab(panel, tab);
        let is_shown = || self.open_panel().as_deref() == Some(name);
        if !is_shown() {
            let is_main = tab.is_none() && !self.browser.has_within("button", name, self.pick(SIDE_PANEL));
            let button = if is_main { self.open_panel().unwrap_or_default() } else { name.to_owned() };
            self.browser.click_within("button", &button, self.pick(SIDE_PANEL));
        }
        self.browser.wait_until(name, || is_shown().then_some(()));
    }

    /// Shows the tab of the protocol's own state, whose name depends on the protocol.
    pub fn show_state_panel(&self) {
        self.show_tab(HISTORY, Some(STATE_TAB));
    }

    /// Opens one of the four panels, through its button or their menu, and then the tab with this number.
    fn show_tab(&self, panel: Names, tab: Option<usize>) {
        let [name, toolbar, menu] = [panel, ["Toolbar", "工具栏"], ["Panels", "面板"]].map(|names| self.pick(names));
        let has_button = || self.browser.has_within("button", name, toolbar);
        self.browser.wait_until("the panels", || (has_button() || self.browser.has("button", menu)).then_some(()));
        let title = "return document.querySelector('.side:not([hidden]) .side-title')?.textContent ?? null";
        let is_open = || self.browser.execute(title, &[]) == name;
        if !is_open() && has_button() {
            self.browser.click_within("button", name, toolbar);
        } else if !is_open() {
            self.browser.click("button", menu);
            self.browser.click_within("button", name, menu);
        }
        self.browser.wait_until(name, || is_open().then_some(()));
        if let Some(number) = tab {
            self.browser.call_on(&format!(".side-tabs > :nth-child({number})"), "click()");
            self.browser.wait_for_element(&format!(".side-tabs > :nth-child({number})[aria-pressed=true]"));
        }
    }

    /// Clicks a link or a command of the header or the toolbar. If it is not visible, its menu is opened first.
    pub fn command(&self, name: &str) {
        let [more, tools] = [["More", "更多"], ["Tools", "工具"]].map(|names| self.pick(names));
        self.browser.wait_until("the header", || self.browser.has("button", more).then_some(()));
        if self.browser.has("link", name) {
            return self.browser.click("link", name);
        }
        if !self.browser.has("button", name) {
            let is_tool = TOOLS.contains(&name) && self.browser.has("button", tools);
            self.browser.click("button", if is_tool { tools } else { more });
        }
        self.browser.click("button", name);
    }

    /// Shows the controls for single events and the branch menu. Works in any language.
    pub fn show_event_controls(&self) {
        let is_shown = "return document.querySelector('.timeline-events') !== null";
        if self.browser.execute(is_shown, &[]) == json!(false) {
            self.browser.click("button", self.pick(["Step by event", "按事件单步"]));
        }
    }

    /// Clicks one of the buttons that move by event, such as "Step forward".
    pub fn step(&self, button: &str) {
        self.show_event_controls();
        self.browser.click("button", button);
    }

    /// Returns the name in the page's language.
    fn pick(&self, [english, chinese]: Names) -> &'static str {
        if self.attribute("lang").is_some_and(|lang| lang == "en") { english } else { chinese }
    }

    /// Returns the number and the text of the walkthrough's current step.
    pub fn step_text(&self) -> String {
        let script = "return document.querySelector('.step-text')?.textContent.trim() ?? ''";
        self.browser.execute(script, &[]).as_str().unwrap_or_default().to_owned()
    }

    /// Returns the accessible name of each node card, such as `n1, Leader, term 2`.
    pub fn cards(&self) -> Vec<String> {
        self.browser.names("article")
    }

    /// Returns the nodes that have a role or status, such as `Leader` or `Crashed`.
    pub fn nodes(&self, role: &str) -> Vec<String> {
        let node_with_role = |card: &String| {
            let mut parts = card.split(", ");
            let node = parts.next()?;
            (parts.next()? == role).then(|| node.to_owned())
        };
        self.cards().iter().filter_map(node_with_role).collect()
    }

    /// Waits for a leader that is not in `known`, and returns it.
    pub fn wait_for_leader_except(&self, known: &[&str]) -> String {
        self.browser
            .wait_until("a leader", || self.nodes("Leader").into_iter().find(|node| !known.contains(&node.as_str())))
    }

    /// Waits until a node has a role or status.
    pub fn wait_for_role(&self, node: &str, role: &str) {
        self.browser.wait_until(format!("{node} to be {role}"), || {
            self.nodes(role).iter().any(|one| one == node).then_some(())
        });
    }

    /// Hovers over a node's card to reveal its buttons, and clicks one.
    pub fn click_on_card(&self, node: &str, button: &str) {
        self.browser.hover("article", &format!("{node}, *"));
        self.browser.click_within("button", button, &format!("Actions for {node}"));
    }

    /// Returns whether the run is playing.
    pub fn is_playing(&self) -> bool {
        self.browser.has_within("button", "Pause", PLAYBACK)
    }

    /// Starts playback if the run is paused.
    pub fn play(&self) {
        if !self.is_playing() {
            self.browser.click_within("button", "Play", PLAYBACK);
            self.browser.wait_until("playback to start", || self.attribute("data-digest").is_none().then_some(()));
        }
    }

    /// Pauses the run if it is playing, and returns its position.
    pub fn pause(&self) -> Position {
        self.browser.wait_until("playback to pause", || {
            if !self.is_playing() {
                return Some(());
            }
            // The click fails if the run has just paused by itself, as at a story line; the next poll sees that.
            let _ = self.browser.try_click("button", "Pause", PLAYBACK);
            None
        });
        self.position()
    }

    /// Returns the 1-based number of the current branch and the number of branches. Without a branch menu, both are 1.
    pub fn branches(&self) -> [usize; 2] {
        let button = self.browser.names("button").into_iter().find(|name| name.starts_with("Branches: "));
        let mut numbers = button.iter().flat_map(|name| name.split(' ')).filter_map(|word| word.parse().ok());
        [numbers.next(), numbers.next()].map(|number| number.unwrap_or(1))
    }

    /// Returns the text of every error notice.
    pub fn error_notices(&self) -> Vec<String> {
        strings(&self.browser.execute(&format!("return {ERROR_NOTICES}"), &[]))
    }

    /// Returns the latest operation as a client shows it, with its status: `✓x = 1`.
    pub fn operation(&self, client: &str) -> Option<String> {
        let script =
            "const client = document.querySelector(`.client-name[aria-label='${arguments[0]}']`)?.parentElement;
            const [, ...texts] = client?.querySelectorAll('.face text') ?? [];
            return texts.map((text) => text.textContent).join('') || null;";
        self.browser.execute(script, &[json!(client)]).as_str().map(str::to_owned)
    }

    /// Waits until a client shows that an operation has succeeded: by its returned value, or else by a tick.
    pub fn wait_for_success(&self, client: &str, operation: &str) {
        let expected = if operation.contains('→') { operation.to_owned() } else { format!("✓{operation}") };
        self.browser.wait_until(format!("{client} to show {expected}"), || {
            self.operation(client).filter(|shown| *shown == expected)
        });
    }

    /// Waits until exactly these nodes and clients are dimmed. Clients come first.
    pub fn wait_for_dimmed(&self, expected: &[&str]) {
        let script = "return [...document.querySelectorAll('.client, .card')]
            .filter((one) => one.querySelector('.face > g').matches('.dimmed'))
            .map((one) => one.getAttribute('aria-label').split(',')[0]);";
        self.browser.wait_until(format!("{expected:?} to be dimmed"), || {
            (strings(&self.browser.execute(script, &[])) == expected).then_some(())
        });
    }

    /// Waits until a text highlights exactly these linked words.
    pub fn wait_for_highlighted_words(&self, expected: &[&str]) {
        let script = "return [...document.querySelectorAll('.linked[data-pointed]')].map((word) => word.textContent)";
        self.browser.wait_until(format!("{expected:?} to be highlighted"), || {
            (strings(&self.browser.execute(script, &[])) == expected).then_some(())
        });
    }

    /// Asserts that the page shows neither its fatal error box nor an error notice.
    pub fn assert_no_errors(&self) {
        let script = format!("return [document.getElementById('failure')?.hidden === false, {ERROR_NOTICES}]");
        let state = self.browser.execute(&script, &[]);
        let engine = self.browser.engine();
        assert_eq!(state[0], json!(false), "{engine:?}: the page stopped: {:?}", self.attribute("data-failure"));
        assert_eq!(strings(&state[1]), [""; 0], "{engine:?}");
    }
}

/// Returns the strings of a JSON array.
pub fn strings(values: &Value) -> Vec<String> {
    let values = values.as_array().cloned().unwrap_or_default();
    values.iter().filter_map(Value::as_str).map(str::to_owned).collect()
}
