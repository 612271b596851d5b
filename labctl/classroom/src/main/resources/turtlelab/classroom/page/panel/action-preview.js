// @ts-check
// The flow of an action: its preview, the equivalent command, and the result.

import { post, Refusal } from "../../web/server.js";
import { element, visibleLines } from "../../web/text.js";

/**
 * @typedef {{verb: string, words: string[]}} Action
 * @typedef {{action: Action, without: string[]}} Preview
 * @typedef {{command: string, safe: boolean, sentence: string, without: string[]}} Forecast
 * @typedef {{command: string, ending: "done" | "refused" | "failed", said: string}} Outcome
 */

const CONCEALED = { safe: true, sentence: "There is no preview before your prediction.", without: [] };

/**
 * @param {string} verb
 * @param {...(string | number)} words
 * @returns {Action}
 */
export function createAction(verb, ...words) {
  return { verb, words: words.map(String) };
}

/**
 * @param {string} label
 * @param {() => unknown} act
 * @param {Record<string, string>} attributes
 */
export function button(label, act, attributes = {}) {
  const made = element("button", { type: "button", ...attributes }, label);
  made.onclick = () => made.ariaDisabled === "true" || act();
  return made;
}

/** @param {string} refusal whose advice for a terminal is left out */
function replacementWarning(refusal) {
  const reason = refusal.replace(/^.*labctl: /s, "").replace(/: [^:]*--replace.*/s, "");
  return `${reason}. Replacing the lab deletes all its data.`;
}

/** A panel that shows the latest action. */
export class ActionPanel {
  #box;
  #onPreview;
  #quiet;
  #onDone;
  #conceals;
  /** Responses to earlier requests are not shown. */
  #turn = 0;
  /** @type {Element | null} */
  #opener = null;

  /**
   * @param {HTMLElement} box
   * @param {{onPreview?: (preview?: Preview) => void, quiet?: (verb: string) => boolean,
   *   onDone?: () => void, conceals?: (action: Action) => boolean}} options
   *   a successful `quiet` action shows only its command, since the page shows the effect
   */
  constructor(box, { onPreview = () => {}, quiet = () => false, onDone = () => {}, conceals = () => false } = {}) {
    this.#conceals = conceals;
    this.#box = box;
    this.#onPreview = onPreview;
    this.#quiet = quiet;
    this.#onDone = onDone;
    addEventListener("keydown", ({ key }) => key === "Escape" && this.close());
  }

  /**
   * Asks what would happen, and offers to do it.
   * @param {Action} action
   */
  async propose(action) {
    this.#opener = document.activeElement;
    /** @type {Forecast | undefined} */
    const forecast = await this.#ask("/what-if", action, "Loading the preview…");
    if (!forecast) return;
    const isConcealed = forecast.command !== "" && this.#conceals(action);
    const { safe, sentence, command, without } = { ...forecast, ...(isConcealed && CONCEALED) };
    if (!command) return this.#show("failed", sentence, "");
    const go = button("Do it", () => this.perform(action), { class: safe ? "main" : "danger" });
    this.#show(safe ? "forecast" : "unsafe", sentence, command, go, this.#cancel());
    this.#onPreview({ action, without });
    go.focus();
  }

  /**
   * @param {Action} action
   * @param {string} [despite] the guard's refusal message, to force the action
   */
  async perform(action, despite) {
    /** @type {Outcome | undefined} */
    const outcome = await this.#ask("/do", { ...action, despite }, "Running…");
    if (!outcome) return;
    const { ending, said, command } = outcome;
    if (ending === "refused") {
      const insist = () => this.perform(action, said);
      const replaces = said.includes("--replace");
      const go = button(replaces ? "Replace the lab" : "Force", insist, { class: "danger" });
      const text = replaces ? replacementWarning(said) : said;
      this.#show(replaces ? "unsafe" : ending, text, command, go, this.#cancel());
    } else if (ending === "done") {
      this.#show(ending, this.#quiet(action.verb) ? "" : said.trim() || "Done.", command);
      this.#onDone();
    } else {
      this.#show(ending, said, command);
    }
  }

  get isWaiting() {
    return this.#box.dataset.kind === "waiting";
  }

  close() {
    this.#turn++;
    this.#show("", "", "");
  }

  #cancel() {
    return button("Cancel", () => this.close());
  }

  /**
   * @param {string} path
   * @param {object} body
   * @param {string} meanwhile
   */
  async #ask(path, body, meanwhile) {
    const turn = ++this.#turn;
    this.#show("waiting", meanwhile, "");
    try {
      const answer = await post(path, body);
      return turn === this.#turn ? answer : undefined;
    } catch (failure) {
      const why = failure instanceof Refusal ? failure.message : "The server does not respond.";
      if (turn === this.#turn) this.#show("failed", why, "");
    }
  }

  /**
   * @param {string} kind
   * @param {string} text
   * @param {string} command
   * @param {...HTMLElement} buttons
   */
  #show(kind, text, command, ...buttons) {
    const hadFocus = this.#box.contains(document.activeElement);
    const said = document.createTextNode(visibleLines(text.trim()));
    this.#onPreview();
    this.#box.dataset.kind = kind;
    this.#box.replaceChildren(
      ...(text ? [element("p", { tabindex: 0 }, said)] : []),
      ...(command ? [element("code", { title: "Equivalent command" }, command)] : []),
      ...buttons,
    );
    if (hadFocus && (this.#opener instanceof HTMLElement || this.#opener instanceof SVGElement)) this.#opener.focus();
  }
}
