// @ts-check
// The command box. The server keeps the transcript, so a reloaded page shows it again.

import { change, Refusal } from "../../web/server.js";
import { byId, element, write } from "../../web/text.js";
import { completeLine } from "../model/completion.js";

const MAX_LINES = 1000;
const RETRY_PAUSE = 2000;

/** Longer than the server's long poll; a laptop that slept may never get its response. */
const POLL_TIMEOUT = 20_000;

/** A table has runs of spaces, and is not wrapped. */
const TABLE = /\S {2,}\S|^[+|┌│├└]/;

/**
 * @typedef {{kind: "command" | "output" | "failure", text: string}} Line
 * @typedef {{last: number, lines: Line[], running: number, status: string}} Update
 */

export class CommandBox {
  #field = /** @type {HTMLInputElement} */ (byId("line"));
  #transcript = byId("transcript");

  /** @type {string[]} */
  #history = [];
  #position = 0;

  constructor() {
    byId("console-toggle").onclick = () => {
      this.#show(byId("console").hidden);
      this.#field.focus();
    };
    byId("prompt").onsubmit = (event) => {
      event.preventDefault();
      void this.#send("/console/run", { line: this.#field.value });
      this.#field.value = "";
      write(byId("candidates"), "");
    };
    byId("cancel").onclick = () => this.#send("/console/cancel", {});
    this.#field.onkeydown = (event) => this.#onKey(event);
    this.#show(location.pathname === "/seat"); // a hosted seat has no terminal
  }

  /** Never ends. */
  async follow() {
    for (let after = 0; ; ) {
      const late = new Promise((_, giveUp) => setTimeout(giveUp, POLL_TIMEOUT));
      try {
        /** @type {Update} */
        const update = await Promise.race([change("/console/poll", { after }), late]);
        after = update.last;
        this.#take(update);
      } catch {
        await new Promise((resolve) => setTimeout(resolve, RETRY_PAUSE));
      }
    }
  }

  /** @param {boolean} isOpen */
  #show(isOpen) {
    byId("console").hidden = !isOpen;
    byId("console-toggle").ariaPressed = String(isOpen);
    document.body.classList.toggle("typing", isOpen);
    this.#transcript.scrollTop = this.#transcript.scrollHeight;
  }

  /** @param {Update} update */
  #take({ lines, running, status }) {
    for (const { kind, text } of lines) {
      if (kind !== "command") continue;
      if (this.#history.at(-1) !== text) this.#history.push(text);
      this.#position = this.#history.length;
    }
    this.#append(lines);
    byId("cancel").hidden = running === 0;
    for (const id of ["queue", "course-queue"]) write(byId(id), status);
  }

  /** @param {Line[]} lines */
  #append(lines) {
    const box = this.#transcript;
    const follows = box.scrollHeight - box.scrollTop - box.clientHeight < 30;
    box.append(...lines.map(({ kind, text }) => {
      const style = kind === "output" ? (TABLE.test(text) ? "" : "long") : kind;
      return element("div", { class: style === "command" ? "typed" : style }, text);
    }));
    while (box.childElementCount > MAX_LINES) box.firstElementChild?.remove();
    if (follows || lines.some(({ kind }) => kind === "command")) box.scrollTop = box.scrollHeight;
  }

  /** @param {KeyboardEvent} event */
  #onKey(event) {
    const { key, ctrlKey, shiftKey } = event;
    const { value, selectionStart, selectionEnd } = this.#field;
    if (key === "ArrowUp" || key === "ArrowDown") {
      const wanted = this.#position + (key === "ArrowUp" ? -1 : 1);
      this.#position = Math.max(0, Math.min(this.#history.length, wanted));
      this.#field.value = this.#history[this.#position] ?? "";
    } else if (key === "Tab" && !shiftKey && value !== "") { // an empty field lets the focus go
      void this.#complete(value);
    } else if (key === "c" && ctrlKey && selectionStart === selectionEnd) {
      void this.#send("/console/cancel", {});
    } else {
      return;
    }
    event.preventDefault();
  }

  /** @param {string} line */
  async #complete(line) {
    /** @type {string[]} */
    const candidates = (await this.#send("/console/complete", { line })) ?? [];
    if (this.#field.value !== line) return;
    this.#field.value = completeLine(line, candidates);
    write(byId("candidates"), candidates.length > 1 ? candidates.join("  ") : "");
  }

  /**
   * @param {string} path
   * @param {object} body
   */
  async #send(path, body) {
    try {
      return await change(path, body);
    } catch (failure) {
      const text = failure instanceof Refusal ? failure.message : "The server does not respond.";
      this.#append([{ kind: "failure", text }]);
    }
  }
}
