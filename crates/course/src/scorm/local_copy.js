// Keeps a learner's latest result in the browser. A runtime has only the values from the start of its visit, so this is how
// a tab learns of another one, and of work that has not reached the server.

/** @import {Answer} from "./launcher.js" */

/**
 * @typedef {object} Copy
 * @property {string} tab The id of the tab that was opened last.
 * @property {string} attempt The id of the platform's attempt.
 * @property {string} base The version on which this browser's work builds.
 * @property {string} branch The id of that work.
 * @property {string} result The suspend data.
 * @property {Answer[]} answers The first answers that have been reported.
 */

/** A version of the suspend data, which the platform stores beside it: the attempt, the branch and a unique id. */
const VERSION = /^(\w+) (\w+) \w+$/;

function randomId() {
  return crypto.getRandomValues(new Uint32Array(2)).join("_");
}

/** The copy of one learner's result in this package. Without local storage, it is always empty. */
export class LocalCopy {
  tab = randomId();

  /**
   * @param {string} student The learner's id.
   * @param {string} version The version that the platform has stored.
   */
  constructor(student, version) {
    this.key = `consistory.scorm ${location.pathname} ${student}`;
    const [, attempt, branch] = VERSION.exec(version) ?? [];
    const copy = this.read();
    this.hasVersion = attempt !== undefined;
    this.attempt = attempt ?? randomId();
    /** What an earlier tab has left, unless the platform has deleted that attempt or begun another. */
    this.earlier = copy?.attempt === this.attempt ? copy : undefined;
    /** The same, if it includes all that the platform has stored. Otherwise another device has saved since. */
    this.latest = this.earlier?.base === version || this.earlier?.branch === branch ? this.earlier : undefined;
    this.base = this.latest?.base ?? version;
    this.branch = this.latest?.branch ?? randomId();
  }

  /** Whether the package has since been opened in another tab. */
  get isReplaced() {
    return (this.read()?.tab ?? this.tab) !== this.tab;
  }

  /** Returns the version to store with new suspend data. */
  nextVersion() {
    return `${this.attempt} ${this.branch} ${randomId()}`;
  }

  /** @returns {Copy | undefined} */
  read() {
    try {
      return JSON.parse(localStorage.getItem(this.key) ?? "null") ?? undefined;
    } catch {
      return undefined;
    }
  }

  /**
   * Stores a result, which makes this tab the one that saves.
   * @param {string} result
   * @param {Answer[]} answers
   */
  write(result, answers) {
    /** @type {Copy} */
    const copy = { tab: this.tab, attempt: this.attempt, base: this.base, branch: this.branch, result, answers };
    try {
      // If the storage is full, an outdated copy must not remain.
      localStorage.removeItem(this.key);
      localStorage.setItem(this.key, JSON.stringify(copy));
    } catch {
      // The result is still sent to the platform.
    }
  }
}
