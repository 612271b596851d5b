// @ts-check
// The command box. The server keeps the transcript, so a reloaded page shows it again.

/** @import { Line } from "./transcript.js" */

import { post, Refusal } from "../../web/server.js";
import { byId, write } from "../../web/text.js";
import { completeLine } from "../model/completion.js";
import { describeMissingInput } from "../model/typing.js";
import { ConsoleLayout } from "./console-layout.js";
import { Transcript } from "./transcript.js";

const MAX_FIELD_ROWS = 8;
const RETRY_PAUSE = 2000;
/** Longer than the server's long poll; a laptop that slept may never get its response. */
const POLL_TIMEOUT = 20_000;

/** @typedef {{last: number, lines: Line[], active: number[], status: string}} Update */

export class CommandBox {
  layout = new ConsoleLayout();
  #field = /** @type {HTMLTextAreaElement} */ (byId("line"));
  #transcript = new Transcript({
    cancel: (command) => this.#send("/console/cancel", { command }),
    openReport: async (name) => {
      const link = await this.#send("/console/report", { name });
      if (link) open(link, "_blank", "noopener");
    },
  });
  /** @type {string[]} */
  #history = [];
  #position = 0;

  constructor() {
    byId("prompt").onsubmit = (event) => {
      event.preventDefault();
      this.#submit();
    };
    this.#field.onkeydown = (event) => this.#onKey(event);
    this.#field.oninput = () => this.#fitField();
  }

  /** @param {string} line */
  run(line) {
    this.layout.show(true);
    void this.#send("/console/run", { line });
  }

  /** Never ends. */
  async follow() {
    for (let after = 0; ; ) {
      const late = new Promise((_, giveUp) => setTimeout(giveUp, POLL_TIMEOUT));
      try {
        /** @type {Update} */
        const update = await Promise.race([post("/console/poll", { after }), late]);
        after = update.last;
        this.#take(update);
      } catch {
        await new Promise((resolve) => setTimeout(resolve, RETRY_PAUSE));
      }
    }
  }

  #submit() {
    this.run(this.#field.value);
    this.#fill("", "");
  }

  /**
   * @param {string} text
   * @param {string} hint
   */
  #fill(text, hint) {
    this.#field.value = text;
    this.#fitField();
    write(byId("candidates"), hint);
  }

  #fitField() {
    this.#field.rows = Math.min(MAX_FIELD_ROWS, this.#field.value.split("\n").length);
  }

  /** @param {Update} update */
  #take({ lines, active, status }) {
    for (const { kind, text } of lines) {
      if (kind !== "command") continue;
      if (this.#history.at(-1) !== text) this.#history.push(text);
      this.#position = this.#history.length;
    }
    if (lines.some(({ kind }) => kind === "clear")) { // the server has dropped the lines before it
      this.#transcript.markRunning(active);
      this.#transcript.clear();
    }
    this.#transcript.append(lines);
    this.#transcript.markRunning(active);
    for (const id of ["queue", "course-queue"]) write(byId(id), status);
  }

  /** @param {KeyboardEvent} event */
  #onKey(event) {
    const { key, ctrlKey, shiftKey, isComposing } = event;
    const { value, selectionStart, selectionEnd } = this.#field;
    const isDraft = value.includes("\n") && value !== this.#history[this.#position];
    if (key === "Enter" && !shiftKey && !isComposing) {
      const missing = ctrlKey ? "" : describeMissingInput(value);
      if (missing) this.#fill(`${value}\n`, `${missing} Ctrl+Enter runs it as it is.`);
      else this.#submit();
    } else if ((key === "ArrowUp" || key === "ArrowDown") && !isDraft) {
      const wanted = this.#position + (key === "ArrowUp" ? -1 : 1);
      this.#position = Math.max(0, Math.min(this.#history.length, wanted));
      this.#fill(this.#history[this.#position] ?? "", "");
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
    this.#fill(completeLine(line, candidates), candidates.length > 1 ? candidates.join("  ") : "");
  }

  /**
   * @param {string} path
   * @param {object} body
   */
  async #send(path, body) {
    try {
      return await post(path, body);
    } catch (failure) {
      const text = failure instanceof Refusal ? failure.message : "The server does not respond.";
      this.#transcript.append([{ kind: "failure", text, command: 0 }]);
    }
  }
}
