// @ts-check
// The output of the command box: one block for each command, so that a watch does not mix with a put.

import { byId, element, visibleLines } from "../../web/text.js";
import { button } from "./action-preview.js";

const MAX_BLOCKS = 100;
const MAX_BLOCK_LINES = 3000;
/** A table has runs of spaces, and is not wrapped. */
const TABLE = /\S {2,}\S|^[+|┌│├└]/;
const WIDE_TABLE = /^[+|┌│├└].{120}/;

/** @typedef {{kind: "command" | "output" | "failure" | "report" | "clear", text: string, command: number}} Line */

export class Transcript {
  #root = byId("transcript");
  /** @type {Map<number, {root: HTMLElement, title: HTMLElement, lines: HTMLElement, cancel: HTMLElement}>} */
  #blocks = new Map();
  #handlers;

  /** @param {{cancel: (command: number) => unknown, openReport: (name: string) => unknown}} handlers */
  constructor(handlers) {
    this.#handlers = handlers;
    new ResizeObserver(() => (this.#root.scrollTop = this.#root.scrollHeight)).observe(this.#root);
  }

  /** @param {Line[]} lines */
  append(lines) {
    const box = this.#root;
    const follows = box.scrollHeight - box.scrollTop - box.clientHeight < 30;
    for (const line of lines) this.#appendLine(line);
    const ended = [...box.children].filter((it) => !it.classList.contains("running"));
    for (const block of ended.slice(0, -MAX_BLOCKS)) block.remove();
    if (follows || lines.some(({ kind }) => kind === "command")) box.scrollTop = box.scrollHeight;
  }

  /** @param {number[]} active the commands that still run */
  markRunning(active) {
    for (const command of active) this.#blockOf(command);
    for (const [command, { root, cancel }] of this.#blocks) {
      if (active.includes(command)) continue;
      root.classList.remove("running");
      cancel.remove();
      this.#blocks.delete(command);
    }
  }

  /** Removes all but the commands that still run. */
  clear() {
    this.#root.replaceChildren(...this.#root.querySelectorAll(".running"));
  }

  /** @param {Line} line */
  #appendLine({ kind, text, command }) {
    if (kind === "clear") return;
    if (command === 0) return this.#root.append(element("div", { class: `long ${kind}` }, text));
    const { title, lines } = this.#blockOf(command);
    // A Run button sends the number of its command, and the first line of output names the command.
    const isEcho = title.textContent?.startsWith("labctl lesson run") && text.startsWith("$ ");
    if (kind === "command" || isEcho) {
      title.textContent = visibleLines(text.replace(/^\$ /, ""));
      if (/^clear\b/.test(text)) this.clear();
    } else if (kind === "report") {
      lines.append(element("div", {}, button(`Open ${text}`, () => this.#handlers.openReport(text))));
    } else {
      let style = TABLE.test(text) ? "" : "long";
      if (WIDE_TABLE.test(text)) style = "small";
      lines.append(element("div", { class: kind === "failure" ? "long failure" : style }, visibleLines(text)));
    }
    if (lines.children[MAX_BLOCK_LINES]) {
      lines.firstElementChild?.remove();
      lines.classList.add("cut");
    }
  }

  /** @param {number} command */
  #blockOf(command) {
    let block = this.#blocks.get(command);
    if (!block) {
      const title = element("span", { class: "typed" }, "…");
      const cancel = button("Cancel", () => this.#handlers.cancel(command));
      const lines = element("div", { class: "lines" });
      const heading = element("div", { class: "heading" }, title, cancel);
      block = { root: element("div", { class: "block running" }, heading, lines), title, lines, cancel };
      this.#blocks.set(command, block);
      this.#root.append(block.root);
    }
    return block;
  }
}
