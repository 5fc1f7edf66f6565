// CodeMirror, in the page's colours and with one marked line.

import { indentWithTab, isolateHistory } from "@codemirror/commands";
import { javascript } from "@codemirror/lang-javascript";
import { HighlightStyle, syntaxHighlighting } from "@codemirror/language";
import { Compartment, EditorState, StateEffect, StateField } from "@codemirror/state";
import { Decoration, EditorView, keymap } from "@codemirror/view";
import { tags } from "@lezer/highlight";
import { basicSetup } from "codemirror";

/** @type {(colour: string) => string} */
const wash = (colour) => `color-mix(in srgb, var(${colour}) 12%, transparent)`;
const surface = { color: "var(--ink)", background: "var(--panel)", borderColor: "var(--line)" };

const theme = EditorView.theme({
  "&": { height: "100%", color: "var(--ink)", background: "var(--card)" },
  "&.cm-focused": { outline: "none" },
  ".cm-scroller": { fontFamily: "var(--mono)", lineHeight: "1.5" },
  ".cm-cursor": { borderLeftColor: "var(--ink)" },
  ".cm-gutters": { ...surface, color: "var(--ink-faint)" },
  ".cm-panels, .cm-tooltip, .cm-textfield, .cm-button, .cm-foldPlaceholder": surface,
  ".cm-activeLine": { background: "none" },
  ".cm-activeLineGutter": { background: "var(--hover)" },
  ".cm-selectionBackground": { background: "color-mix(in srgb, var(--focus) 25%, transparent) !important" },
  ".cm-line.sender": { background: wash("--accent"), boxShadow: "inset 3px 0 var(--accent)" },
  ".cm-line.error": { background: wash("--tone-bad"), boxShadow: "inset 3px 0 var(--tone-bad)" },
});

const colours = HighlightStyle.define([
  { tag: tags.keyword, color: "var(--tone-client)" },
  { tag: [tags.string, tags.regexp], color: "var(--tone-good)" },
  { tag: [tags.number, tags.bool, tags.null], color: "var(--tone-epoch-4)" },
  { tag: tags.definition(tags.variableName), color: "var(--accent)" },
  { tag: tags.comment, color: "var(--ink-faint)" },
]);

/** @type {import("@codemirror/state").StateEffectType<import("@codemirror/view").DecorationSet>} */
const setMark = StateEffect.define();
const markedLine = StateField.define({
  create: () => Decoration.none,
  update: (marks, { effects, changes }) => effects.find((effect) => effect.is(setMark))?.value ?? marks.map(changes),
  provide: (field) => EditorView.decorations.from(field),
});

/**
 * Puts an editor into `host`, which then fires `source-change` after every change, and `source-run` for Ctrl+Enter.
 *
 * @param {HTMLElement} host
 * @param {string} doc
 */
export function createEditor(host, doc) {
  // In a shadow root, CodeMirror adopts its style sheet. A strict content security policy would block a <style>.
  const root = host.attachShadow({ mode: "open" });
  const language = new Compartment();
  const fire = (/** @type {string} */ name) => host.dispatchEvent(new Event(name));
  const extensions = [
    keymap.of([{ key: "Mod-Enter", run: () => fire("source-run") }, indentWithTab]),
    basicSetup,
    javascript(),
    theme,
    syntaxHighlighting(colours),
    markedLine,
    language.of([]),
    EditorView.lineWrapping,
    EditorView.updateListener.of(({ docChanged }) => docChanged && fire("source-change")),
    // The page opens a dropped file.
    EditorView.domEventHandlers({ drop: (event) => Boolean(event.dataTransfer?.files.length) }),
  ];
  const view = new EditorView({ doc, extensions, root, parent: root });
  // The page's shortcuts cannot see that the focus is in a text field.
  host.addEventListener("keydown", (event) => event.stopPropagation());
  return {
    text: () => view.state.doc.toString(),
    /** @param {string} insert */
    replace(insert) {
      view.dispatch({ changes: { from: 0, to: view.state.doc.length, insert }, annotations: isolateHistory.of("full") });
    },
    /** @type {(line: number, name: string) => void} Line 0 removes the mark. */
    mark(line, name) {
      if (line < 1 || line > view.state.doc.lines) return view.dispatch({ effects: setMark.of(Decoration.none) });
      const { from } = view.state.doc.line(line);
      view.dispatch({ effects: setMark.of(Decoration.set(Decoration.line({ class: name }).range(from))) });
      // `scrollIntoView` would also scroll a phone's page away from the cluster.
      view.scrollDOM.scrollTop = view.lineBlockAt(from).top - view.scrollDOM.clientHeight / 2;
    },
    /** @type {(label: string, phrases: string) => void} The phrases are pairs such as `Find=查找`, with semicolons. */
    translate(label, phrases) {
      const pairs = Object.fromEntries(phrases.split(";").map((pair) => pair.split("=")));
      const attributes = EditorView.contentAttributes.of({ "aria-label": label, tabindex: "0" });
      view.dispatch({ effects: language.reconfigure([attributes, EditorState.phrases.of(pairs)]) });
    },
    destroy: () => view.destroy(),
  };
}
