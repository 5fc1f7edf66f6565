//! Finds missing translations: word keys that are displayed instead of their text.

use crate::browser::Browser;
use crate::page::strings;

/// Returns every text, label and title on the page that contains a word key or a placeholder.
///
/// Text areas are skipped, because a run's scenario text legitimately contains keys.
pub fn untranslated(browser: &Browser) -> Vec<String> {
    let script = r"
        const key = /(?:^|[^\w./-])((?:raft|app|stage|problem|feed|edit|kernel|header|panel|story|inspector|action|status|matrix|history|safety|dials|unit|timeline|dialog|share|embed|help|compare|versus|contest|faults|request|notice|legend|start|sources|announce|atlas|stamps|editor|transaction|lab|course|exercise|grading|actions|caption|cause|hand|reason|step|what-if)(?:\.[a-z_-]+)+)|%\{\w+\}/;
        const texts = [document.title];
        const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
        for (let node = walker.nextNode(); node; node = walker.nextNode()) {
          if (!node.parentElement.closest('script, style, textarea, noscript')) texts.push(node.textContent);
        }
        for (const element of document.body.querySelectorAll('*')) {
          for (const name of ['aria-label', 'title', 'placeholder', 'alt', 'aria-valuetext']) {
            if (element.hasAttribute(name)) texts.push(element.getAttribute(name));
          }
        }
        return texts.filter((text) => key.test(text));";
    strings(&browser.execute(script, &[]))
}
