// @ts-check
// The way of every deed: what would happen, the command that does the same, and what came of it.

import { change, Refusal } from "../../web/server.js";
import { element, visibleLines } from "../../web/text.js";

/**
 * @typedef {{verb: string, words: string[]}} Deed
 * @typedef {{deed: Deed, without: string[]}} Trial
 * @typedef {{command: string, safe: boolean, sentence: string, without: string[]}} Forecast
 * @typedef {{command: string, ending: "done" | "refused" | "failed", said: string}} Outcome
 */

/**
 * @param {string} verb
 * @param {...(string | number)} words
 * @returns {Deed}
 */
export function deed(verb, ...words) {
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

/** One place on the page that tells of one deed at a time, the latest. */
export class Proposal {
  #box;
  #onTrial;
  #quiet;
  /** Answers to earlier turns are not shown. */
  #turn = 0;
  /** @type {Element | null} */
  #opener = null;

  /**
   * @param {HTMLElement} box
   * @param {{onTrial?: (trial?: Trial) => void, quiet?: (verb: string) => boolean}} manner
   *   of a `quiet` verb that went well only the command is told, since the page shows the rest
   */
  constructor(box, { onTrial = () => {}, quiet = () => false } = {}) {
    this.#box = box;
    this.#onTrial = onTrial;
    this.#quiet = quiet;
    addEventListener("keydown", ({ key }) => key === "Escape" && this.close());
  }

  /**
   * Asks what would happen, and offers to do it.
   * @param {Deed} wish
   */
  async propose(wish) {
    this.#opener = document.activeElement;
    /** @type {Forecast | undefined} */
    const forecast = await this.#ask("/what-if", wish, "Asking what would happen…");
    if (!forecast) return;
    const { safe, sentence, command, without } = forecast;
    if (!command) return this.#show("failed", sentence, "");
    const go = button("Do it", () => this.perform(wish), { class: safe ? "main" : "danger" });
    this.#show(safe ? "forecast" : "unsafe", sentence, command, go, this.#cancel());
    this.#onTrial({ deed: wish, without });
    go.focus();
  }

  /**
   * @param {Deed} wish
   * @param {string} [despite] the sentence of the guard that has refused
   */
  async perform(wish, despite) {
    /** @type {Outcome | undefined} */
    const outcome = await this.#ask("/do", { ...wish, despite }, "Waiting for the answer…");
    if (!outcome) return;
    const { ending, said, command } = outcome;
    if (ending === "refused") {
      const insist = button("Do it all the same", () => this.perform(wish, said));
      this.#show(ending, said, command, insist, this.#cancel());
    } else if (ending === "done") {
      this.#show(ending, this.#quiet(wish.verb) ? "" : said.trim() || "Done.", command);
    } else {
      this.#show(ending, said, command);
    }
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
      const answer = await change(path, body);
      return turn === this.#turn ? answer : undefined;
    } catch (failure) {
      const why = failure instanceof Refusal ? failure.message : "labctl view does not answer.";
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
    this.#onTrial();
    this.#box.dataset.kind = kind;
    this.#box.replaceChildren(
      ...(text ? [element("p", {}, said)] : []),
      ...(command ? [element("code", { title: "The same in a terminal" }, command)] : []),
      ...buttons,
    );
    if (hadFocus && this.#opener instanceof HTMLElement) this.#opener.focus();
  }
}
