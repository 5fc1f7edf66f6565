//! The main workflow works with the keyboard alone, and the focus is always visible.

use consistory_browser_tests::{Browser, Engine, Key, Page, sites};

/// The number of Tab presses after which a control counts as unreachable.
const STOPS_MAX: usize = 80;

/// Returns the focused element's accessible name, and the reasons why its focus indicator is invisible.
const FOCUS: &str = r"
    const element = document.activeElement;
    if (!element || element === document.body || !document.hasFocus()) return null;
    const box = element.getBoundingClientRect();
    const style = getComputedStyle(element);
    const isRinged = style.outlineStyle !== 'none' && parseFloat(style.outlineWidth) > 0;
    const faults = [];
    if (!element.matches(':focus-visible')) faults.push('the browser does not mark it');
    if (!isRinged && style.boxShadow === 'none') faults.push(`no ring: outline ${style.outline}`);
    if (box.width === 0 || box.height === 0) faults.push('it takes no place');
    if (box.right < 0 || box.bottom < 0 || box.left > innerWidth || box.top > innerHeight) faults.push('it is outside the window');
    return [nameOf(element), faults.join(', ')];";

/// Sends keys to the page and tracks the focus.
struct Keyboard<'page> {
    page: &'page Page<'page>,
}

impl Keyboard<'_> {
    fn browser(&self) -> &Browser {
        self.page.browser()
    }

    fn press(&self, keys: &str) {
        self.browser().keys(keys);
    }

    fn key(&self, key: &Key) {
        self.browser().key(key);
    }

    /// Returns the focused element's name and why its focus indicator is invisible. The reason is empty if it is
    /// visible.
    fn focus(&self) -> Option<(String, String)> {
        let focus = self.browser().in_words(FOCUS, &[]);
        Some((focus[0].as_str()?.to_owned(), focus[1].as_str()?.to_owned()))
    }

    fn has_focus(&self, name: &str) -> bool {
        let is_it = |focus: &str| name.strip_suffix('*').map_or(focus == name, |start| focus.starts_with(start));
        self.focus().is_some_and(|(focus, _)| is_it(&focus))
    }

    fn wait_for_focus(&self, name: &str) {
        self.browser().until(format!("the focus on “{name}”"), || self.has_focus(name).then_some(()));
    }

    /// Presses Tab until the control of that name has the focus.
    fn tab_to(&self, name: &str) {
        self.walk_to(name, || self.key(&Key::Tab));
    }

    /// Presses Shift+Tab until the named control has the focus. Tabbing forward would not do: after the last control,
    /// some browsers move the focus to their own UI and never return it.
    fn tab_back_to(&self, name: &str) {
        self.walk_to(name, || self.browser().chord(&Key::Shift, &Key::Tab));
    }

    fn walk_to(&self, name: &str, step: impl Fn()) {
        let mut stops = Vec::new();
        for _ in 0..STOPS_MAX {
            step();
            if let Some((focus, invisible)) = self.focus() {
                assert_eq!(invisible, "", "{:?}: the focus on “{focus}”", self.browser().engine());
                stops.push(focus);
            }
            if self.has_focus(name) {
                return;
            }
        }
        panic!("{:?}: Tab does not reach “{name}”, only {stops:?}", self.browser().engine());
    }

    /// Moves to a node's card with the arrow keys and activates one of its buttons.
    fn press_on_card(&self, node: &str, button: &str) {
        let cards = self.page.cards();
        let position =
            cards.iter().position(|card| card.starts_with(&format!("{node}, "))).expect("a card of the stage");
        self.key(&Key::Home);
        self.wait_for_focus(&cards[0]);
        for card in &cards[1..=position] {
            self.key(&Key::Right);
            self.wait_for_focus(&format!("{}*", &card[..4]));
        }
        self.key(&Key::Enter);
        while !self.has_focus(button) {
            self.key(&Key::Tab);
        }
        self.key(&Key::Enter);
    }
}

pub(crate) fn with_keys_only(engine: Engine) {
    let site = sites::strict();
    let browser = Browser::start(engine);
    let page = Page::open(&browser, &format!("{}?lang=en&stops=0", site.address()));
    let keyboard = Keyboard { page: &page };

    // Space toggles playback while no control has the focus.
    keyboard.press(" ");
    browser.until("the pause", || (!page.plays()).then_some(()));
    let paused = page.rest();
    keyboard.key(&Key::Right);
    let stepped = page.rest_where("a step", |rest| rest.steps > paused.steps);
    keyboard.key(&Key::Left);
    page.rest_where("a step back", |rest| rest.steps < stepped.steps);
    help(&keyboard);

    // Raise the speed from 1/100 to 1/10.
    keyboard.press("]]]");
    browser.until("the speed", || (browser.value("combobox", "Speed") == "6").then_some(()));
    keyboard.press(" ");
    let first = page.leader_beside(&[]);
    keyboard.press(" ");
    page.rest();

    browser.script("document.activeElement?.blur()", &[]);
    keyboard.tab_back_to("Skip to the nodes");
    keyboard.key(&Key::Enter);
    keyboard.wait_for_focus("n1, *");
    keyboard.press_on_card(&first, "Crash");
    page.wait_for(&first, "Crashed");

    divide(&keyboard, &first);
    keyboard.press(" ");
    let second = page.leader_beside(&[&first]);
    assert_ne!(first, second);
    keyboard.press("c");
    keyboard.wait_for_focus("Operation");
    keyboard.key(&Key::Enter);
    page.wait_for_operation("c1", "✓", "x ← 1");
    browser.until("the dialog to close", || (!browser.has("dialog", "Send a request")).then_some(()));
    keyboard.press(" ");
    let end = page.rest();

    scrub_and_branch(&keyboard, end.time_us);
    let there = page.rest();
    share(&keyboard, &there.digest);
    page.assert_well();

    // Once the user has picked an option, a `<select>` ignores its `selected` attributes. It must still follow the
    // run's speed.
    browser.choose("Speed", "1/500×");
    browser.script("document.activeElement?.blur()", &[]);
    keyboard.press("]");
    browser.until("the speed beside the list", || (browser.value("combobox", "Speed") == "2").then_some(()));
}

fn help(keyboard: &Keyboard) {
    let browser = keyboard.browser();
    keyboard.press("?");
    browser.until("the help", || browser.has("dialog", "Help").then_some(()));
    keyboard.key(&Key::Escape);
    browser.until("the help to close", || (!browser.has("dialog", "Help")).then_some(()));
}

/// Partitions the crashed node from the others.
fn divide(keyboard: &Keyboard, node: &str) {
    let browser = keyboard.browser();
    keyboard.tab_back_to("Faults");
    keyboard.key(&Key::Enter);
    browser.until("the faults", || browser.has("dialog", "Faults").then_some(()));
    keyboard.tab_to("Nodes");
    keyboard.key(&Key::Right);
    keyboard.wait_for_focus("Links");
    keyboard.key(&Key::Right);
    keyboard.wait_for_focus("Partition");
    let list = format!("Group of {node}");
    keyboard.tab_to(&list);
    keyboard.key(&Key::Down);
    browser.until("the group", || (browser.value("combobox", &list) == "2").then_some(()));
    keyboard.tab_to("Divide the network");
    keyboard.key(&Key::Enter);
    browser.until("the partition", || browser.has("button", "Heal the network").then_some(()));
    keyboard.key(&Key::Escape);
    browser.until("the dialog to close", || (!browser.has("dialog", "Faults")).then_some(()));
    keyboard.wait_for_focus("Faults");
    // Otherwise Space would activate the button again.
    browser.script("document.activeElement.blur()", &[]);
}

/// Moves the time slider back and crashes another node at that point.
fn scrub_and_branch(keyboard: &Keyboard, end_us: u64) {
    let (browser, page) = (keyboard.browser(), keyboard.page);
    keyboard.tab_to("Time in the run");
    keyboard.key(&Key::PageDown);
    keyboard.key(&Key::PageDown);
    let past = page.rest_where("the cursor to go back", |rest| rest.time_us < end_us);
    keyboard.key(&Key::Left);
    page.rest_where("one event back", |rest| rest.steps < past.steps);
    keyboard.tab_back_to("Skip to the nodes");
    keyboard.key(&Key::Enter);
    keyboard.wait_for_focus("n*");
    let node = page.nodes("Follower").into_iter().next().expect("somebody follows");
    let (before, branches) = (page.rest(), page.branches());
    keyboard.press_on_card(&node, "Crash");
    page.rest_where("the edit", |rest| rest.digest != before.digest);
    browser.until("another branch", || (page.branches() == [branches[1] + 1; 2]).then_some(()));
    keyboard.key(&Key::Escape);
}

fn share(keyboard: &Keyboard, digest: &str) {
    let browser = keyboard.browser();
    keyboard.tab_back_to("Share link");
    keyboard.key(&Key::Enter);
    keyboard.wait_for_focus("Copy the link");
    let link = browser.value("textbox", "Link");
    keyboard.key(&Key::Escape);
    let first = browser.open_window();
    assert_eq!(Page::open(browser, &link).rest().digest, digest);
    browser.close_window_for(first);
}

/// On every frame in which `<body>` has the focus, records the element that had it last.
const WATCH: &str = r"
    window.lost = [];
    let last = 'nothing';
    const look = () => {
      const element = document.activeElement;
      if (element && element !== document.body) last = nameOf(element);
      else if (window.lost.at(-1) !== last) window.lost.push(last);
      requestAnimationFrame(look);
    };
    look();";

/// Removes the focused element in several ways, by user action and by the passage of time.
pub(crate) fn the_focus_is_never_lost(engine: Engine) {
    let site = sites::strict();
    let browser = Browser::start(engine);
    let address = format!("{}?lang=en&autoplay=0#/p/raft/leader-election?t=12ms", site.address());
    let page = Page::open(&browser, &address);
    page.rest_where("the scenario", |rest| rest.steps > 5);
    let keyboard = Keyboard { page: &page };
    // Focus management is part of the lazily loaded tools.
    let is_whole = "return Boolean(document.querySelector('div.sr-only[role=status]'))";
    browser.until("the whole page", || (browser.script(is_whole, &[]) == serde_json::json!(true)).then_some(()));
    browser.focus("button", "Play");
    browser.in_words(WATCH, &[]);

    a_story_ends(&keyboard);
    a_message_arrives(&keyboard);
    what_opens_is_closed(&keyboard);
    a_notice_is_dismissed(&keyboard);
    a_hunt_is_cancelled(&keyboard);
    let lost = browser.script("return window.lost", &[]);
    assert_eq!(lost, serde_json::json!([]), "{engine:?}: the page's body had the focus after these");
    page.assert_well();
}

fn press(keyboard: &Keyboard, role: &str, name: &str) {
    keyboard.browser().focus(role, name);
    keyboard.key(&Key::Enter);
}

/// A message's toolbar disappears when the message is delivered.
fn a_message_arrives(keyboard: &Keyboard) {
    let (browser, page) = (keyboard.browser(), keyboard.page);
    page.go("#/p/raft/start?t=175ms");
    press(keyboard, "tab", "Messages");
    // The button's name starts with the message's one-letter symbol.
    press(keyboard, "button", "VRequestVote*");
    let buttons = "return document.querySelectorAll('.message-toolbar').length";
    browser.until("the message's buttons", || (browser.script(buttons, &[]) == serde_json::json!(1)).then_some(()));
    browser.on(".message-toolbar button", "focus()");
    browser.on(".play", "click()");
    browser.until("the buttons to go", || (browser.script(buttons, &[]) == serde_json::json!(0)).then_some(()));
    page.pause();
}

fn a_story_ends(keyboard: &Keyboard) {
    let browser = keyboard.browser();
    let next = "The story goes on at *";
    while browser.has("button", next) {
        let before = keyboard.page.rest();
        press(keyboard, "button", next);
        keyboard.page.rest_where("the next part", |rest| rest.time_us > before.time_us);
    }
}

fn what_opens_is_closed(keyboard: &Keyboard) {
    let browser = keyboard.browser();
    for dialog in ["Legend", "Help and keys", "Faults", "Request", "Share link"] {
        press(keyboard, "button", dialog);
        browser.until(dialog, || browser.has("dialog", "*").then_some(()));
        keyboard.key(&Key::Escape);
        browser.until(format!("{dialog} to close"), || (!browser.has("dialog", "*")).then_some(()));
        keyboard.wait_for_focus(dialog);
    }
    browser.resize(900, 900);
    press(keyboard, "button", "Details and checks");
    keyboard.wait_for_focus("Close");
    keyboard.key(&Key::Enter);
    keyboard.wait_for_focus("Details and checks");
    browser.resize(1440, 900);
}

fn a_notice_is_dismissed(keyboard: &Keyboard) {
    let browser = keyboard.browser();
    keyboard.page.go("#/s/no-such-run");
    browser.until("a complaint", || (!keyboard.page.complaints().is_empty()).then_some(()));
    browser.on(".notice button", "focus()");
    keyboard.key(&Key::Enter);
    browser.until("the notice to go", || keyboard.page.complaints().is_empty().then_some(()));
}

/// The search button turns into a cancel button, which disappears when a counterexample is found.
fn a_hunt_is_cancelled(keyboard: &Keyboard) {
    press(keyboard, "tab", "Rules");
    press(keyboard, "button", "Find *");
    keyboard.wait_for_focus("Cancel*");
    keyboard.key(&Key::Enter);
    keyboard.wait_for_focus("Find *");
}
