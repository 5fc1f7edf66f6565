// The entry point of the bundle that `#/code` loads. `bundle.rs` calls what it defines.

import { createEditor } from "./editor.js";
import { loadEngine } from "./engine.js";

Object.assign(globalThis, {
  consistoryEditor: loadEngine().then((createInterpreter) => ({ createEditor, createInterpreter })),
});
