// QuickJS in WebAssembly. Its imports do nothing but count and report, so a program can reach nothing of the page.
//
// The package's own wrapper creates interpreters asynchronously, but a node restarts in the middle of a simulation step.
// This file therefore calls the exports of the pinned version itself.

import wasm from "quickjs-wasi/quickjs.wasm";

/** QuickJS polls for an interrupt after this many branches and calls. */
const DEFAULT_POLL = 10000;
/** A loop around a slow built-in function would block the page for minutes until then, so the countdown is shortened. */
const SHORT_POLL = 20;
/** The number of words at the start of the context among which the countdown is. */
const CONTEXT_WORDS = 256;
const STACK_BYTES = 160 << 10;
const STRICT = 8;
/** Browsers limit the number of memories and free them late, so instances up to this size are used again. */
const REUSED_BYTES_MAX = 8 << 20;

const encoder = new TextEncoder();
const decoder = new TextDecoder();
/** @type {Interpreter[]} */
const spare = [];
/** When the current task first ran a program. The time limit applies to a whole task, since that blocks the page. */
let taskStart = 0;

class Interpreter {
  work = 0;
  workMax = 0;
  milliseconds = 0;
  reserved = 2 << 20;
  /** The handle of `__host`, once it has been called. */
  host = 0;
  hasFailed = false;
  /** @type {Map<number, number[]>} The handles of unhandled promises and their reasons, by the promise's address. */
  rejected = new Map();

  /**
   * @param {WebAssembly.Module} module
   * @param {number} countdown The index of the countdown among the words of the context.
   */
  constructor(module, countdown) {
    this.countdown = countdown;
    /** @type {Record<string, Record<string, Function>>} */
    const imports = {};
    for (const { module: group, name } of WebAssembly.Module.imports(module)) (imports[group] ??= {})[name] = () => 0;
    imports.env.host_interrupt = this.poll.bind(this);
    imports.env.host_promise_rejection = this.track.bind(this);
    const { exports } = new WebAssembly.Instance(module, imports);
    this.memory = /** @type {WebAssembly.Memory} */ (exports.memory);
    this.engine = /** @type {Record<string, (...values: number[]) => number>} */ (exports);
    this.engine._initialize();
  }

  /** @type {(memory: number, work: number, milliseconds: number) => Interpreter} */
  start(memory, work, milliseconds) {
    this.workMax = work;
    this.milliseconds = milliseconds;
    this.engine.qjs_init();
    this.engine.qjs_set_memory_limit(memory);
    this.engine.qjs_set_max_stack_size(STACK_BYTES);
    this.engine.qjs_set_interrupt_handler(1);
    this.engine.qjs_set_promise_rejection_handler(1);
    return this;
  }

  isLate() {
    return performance.now() - taskStart > this.milliseconds;
  }

  /** The allocator grows the memory page by page, which is slow in WebKit. This makes it grow by half. */
  reserve() {
    if (this.memory.buffer.byteLength <= this.reserved) return;
    this.engine.wasm_free(this.engine.wasm_malloc(this.reserved / 2));
    this.reserved = this.memory.buffer.byteLength;
  }

  context() {
    return new Int32Array(this.memory.buffer, this.engine.qjs_get_context_ptr(), CONTEXT_WORDS);
  }

  poll() {
    this.reserve();
    const context = this.context();
    // Regular expressions poll by a countdown of their own.
    this.work += context[this.countdown] === DEFAULT_POLL ? SHORT_POLL : DEFAULT_POLL;
    const isOver = this.work > this.workMax || this.isLate();
    // The constructor of a promise catches an interrupt, so its caller must get the next one.
    context[this.countdown] = isOver ? 1 : SHORT_POLL;
    return Number(isOver);
  }

  /** @type {(promise: number, reason: number, isHandled: number) => void} */
  track(promise, reason, isHandled) {
    const address = this.engine.qjs_get_value_ptr(promise);
    this.free(...(this.rejected.get(address) ?? []));
    this.rejected.delete(address);
    if (isHandled) this.free(promise, reason);
    else this.rejected.set(address, [promise, reason]);
  }

  /** @param {number[]} handles */
  free(...handles) {
    for (const handle of handles) this.engine.qjs_free_value(handle);
  }

  /** @type {(text: string, use: (pointer: number, length: number) => number) => number} */
  withString(text, use) {
    const size = 3 * text.length + 1;
    const pointer = this.engine.wasm_malloc(size);
    const bytes = new Uint8Array(this.memory.buffer, pointer, size);
    const written = text ? encoder.encodeInto(text, bytes).written : 0;
    bytes[written] = 0;
    const result = use(pointer, written);
    this.engine.wasm_free(pointer);
    return result;
  }

  /** @param {number} handle */
  read(handle) {
    const pointer = this.engine.qjs_get_string(handle);
    if (!pointer) return "null";
    const bytes = new Uint8Array(this.memory.buffer, pointer);
    const text = bytes[0] ? decoder.decode(bytes.subarray(0, bytes.indexOf(0))) : "";
    this.engine.qjs_free_cstring(pointer);
    return text;
  }

  /** @type {(handle: number, name: string) => number} */
  property(handle, name) {
    return this.withString(name, (pointer) => this.engine.qjs_get_prop_string(handle, pointer));
  }

  /**
   * Runs `action` and then all jobs. Returns the string that it gives, or the error, its stack and whether time ran out.
   *
   * @type {(action: () => number) => string | [string, string, boolean]}
   */
  run(action) {
    if (!taskStart) {
      taskStart = performance.now();
      queueMicrotask(() => (taskStart = 0));
    }
    const { engine } = this;
    this.work = 0;
    try {
      const result = action();
      let hasThrown = Boolean(engine.qjs_is_exception(result));
      while (!hasThrown && engine.qjs_is_job_pending()) hasThrown = engine.qjs_execute_pending_job() < 0;
      const thrown = hasThrown ? engine.qjs_get_exception() : this.rejected.values().next().value?.[1];
      if (thrown) {
        const isLate = this.isLate();
        this.hasFailed = true;
        this.rejected.clear();
        // Converting the error to text is work too.
        this.work = 0;
        return [this.read(thrown), this.read(this.property(thrown, "stack")), isLate];
      }
      const text = engine.qjs_is_string(result) ? this.read(result) : "";
      this.free(result);
      return text;
    } catch (error) {
      // The browser's stack can overflow before the engine's.
      this.hasFailed = true;
      return [/stack|recursion/.test(String(error)) ? "RangeError: Maximum call stack size exceeded" : String(error), "", false];
    }
  }

  /** @type {(file: string, source: string) => ReturnType<Interpreter["run"]>} */
  evaluate(file, source) {
    const evaluate = (/** @type {number} */ name) =>
      this.withString(source, (text, length) => this.engine.qjs_eval(text, length, name, STRICT));
    return this.run(() => this.withString(file, evaluate));
  }

  /** @param {string} input */
  call(input) {
    return this.run(() => {
      const { engine } = this;
      const global = engine.qjs_get_global();
      this.host ||= this.property(global, "__host");
      const argument = this.withString(input, engine.qjs_new_string);
      const list = engine.wasm_malloc(4);
      new DataView(this.memory.buffer).setUint32(list, argument, true);
      const result = engine.qjs_call(this.host, global, 1, list);
      engine.wasm_free(list);
      this.free(global, argument);
      return result;
    });
  }

  dispose() {
    if (this.hasFailed || this.memory.buffer.byteLength > REUSED_BYTES_MAX) return;
    if (this.host) this.free(this.host);
    this.host = 0;
    this.engine.qjs_destroy();
    spare.push(this);
  }
}

/** Looks for the countdown, which has no accessor, and writes to no word of the context. */
class Probe extends Interpreter {
  /** @type {number[]} */
  matches = [];

  /** The engine has just reset the countdown when it polls. */
  poll() {
    this.matches = [...this.context()].flatMap((word, index) => (word === DEFAULT_POLL ? [index] : []));
    return 0;
  }
}

/**
 * Returns the index of the countdown. Overwriting any other word would corrupt the engine, so there must be one match.
 *
 * @param {WebAssembly.Module} module
 */
function findCountdown(module) {
  const probe = new Probe(module, -1);
  probe.start(REUSED_BYTES_MAX, Infinity, Infinity).evaluate("probe.js", `for (let i = 0; i < ${DEFAULT_POLL}; i++);`);
  if (probe.matches.length === 1) return probe.matches[0];
  const error = new Error(`Expected one interrupt countdown in the context of QuickJS, but found ${probe.matches.length}.`);
  throw Object.assign(error, { name: "EngineMismatch" });
}

/** Compiles the engine, and returns the function that creates an interpreter with given limits. */
export async function loadEngine() {
  const module = await WebAssembly.compile(wasm);
  // This fails in Chrome before 115, which instantiates only small modules synchronously.
  const countdown = findCountdown(module);
  /** @type {Interpreter["start"]} */
  const create = (...limits) => (spare.pop() ?? new Interpreter(module, countdown)).start(...limits);
  return create;
}
