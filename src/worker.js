// Starts a worker for experiments or for a history. Its first message names the page's own script and wasm, so both sides always have
// the same version. Without a window, that wasm's `main` serves the later messages.

/** @param {MessageEvent<[string, string]>} event */
async function start({ data: [script, wasm] }) {
  const { default: init } = await import(script);
  await init({ module_or_path: wasm });
}

addEventListener("message", start, { once: true });

// The page learns of an exception, but not of a rejected promise.
addEventListener("unhandledrejection", (event) => {
  event.preventDefault();
  throw event.reason;
});
