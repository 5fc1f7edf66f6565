//! Runs axe-core, an automated accessibility checker, inside the page.

use serde_json::{Value, json};

use crate::browser::Browser;
use crate::engine::required_env;

/// WCAG levels A and AA, in every version up to 2.2.
const TAGS: [&str; 5] = ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa"];

/// Returns the accessibility violations of the current page, one line per rule and element.
pub fn accessibility_violations(browser: &Browser) -> Vec<String> {
    let is_loaded = browser.execute("return typeof window.axe === 'object'", &[]);
    if is_loaded != json!(true) {
        let path = required_env("CONSISTORY_AXE");
        let source = std::fs::read_to_string(&path).unwrap_or_else(|error| panic!("{}: {error}", path.display()));
        browser.execute(&format!("{source}\nwindow.axe = window.axe ?? axe;"), &[]);
    }
    // Finish colour transitions first, so that contrast is measured on the final colours.
    let run = "const [tags, done] = arguments;
        for (const animation of document.getAnimations()) animation.finish();
        window.axe.run(document, { runOnly: { type: 'tag', values: tags }, resultTypes: ['violations'] })
          .then((results) => done(results.violations), (error) => done([{ id: String(error), nodes: [] }]));";
    let found = browser.execute_async(run, &[json!(TAGS)]);
    let rules = found.as_array().cloned().unwrap_or_default();
    rules.iter().flat_map(lines).collect()
}

fn lines(rule: &Value) -> Vec<String> {
    let name = rule["id"].as_str().unwrap_or_default();
    let nodes = rule["nodes"].as_array().cloned().unwrap_or_default();
    if nodes.is_empty() {
        return vec![name.to_owned()];
    }
    nodes.iter().map(|node| format!("{name}: {} {}", node["target"], node["failureSummary"])).collect()
}
