// @ts-check
// A Run button and an output box for each of a step's commands. Only the command's number is sent.

import { element } from "../../web/text.js";
import { button, createAction, ActionPanel } from "./action-preview.js";

/** The tables that these commands print would only repeat the stage, in a column that is too narrow for them. */
const SHOWN_ON_STAGE = /^labctl time (deliver|drop|timeout)/;
const TABLE = /\S {2,}\S/;

export class StepCommands {
  /**
   * By position in the text. Outputs survive a redraw, which a new leader's name can cause.
   * @type {{box: HTMLElement, panel: ActionPanel}[]}
   */
  #outputs = [];
  #onRun;

  /** @param {(number: number) => boolean} onRun returns whether the command box has taken the command */
  constructor(onRun) {
    this.#onRun = onRun;
  }

  clear() {
    for (const { panel } of this.#outputs) panel.close();
  }

  /**
   * @param {HTMLElement} text with its commands marked by the server
   * @param {string[]} runnable
   */
  attach(text, runnable) {
    text.querySelectorAll("[data-command]").forEach((line, position) => {
      const command = line.getAttribute("data-command") ?? "";
      const number = runnable.indexOf(command) + 1;
      if (number === 0) return;
      const { box, panel } = (this.#outputs[position] ??= output());
      const run = async () => {
        if (panel.isWaiting || this.#onRun(number)) return;
        await panel.perform(createAction("lesson_run", number));
        line.classList.toggle("done", box.dataset.kind === "done");
        if (SHOWN_ON_STAGE.test(command) && box.dataset.kind === "done") panel.close();
        box.classList.toggle("table", TABLE.test(box.textContent ?? ""));
        box.scrollIntoView({ block: "nearest" });
      };
      const start = button("Run", run, { "aria-label": `Run ${command}` });
      line.classList.add("command");
      line.replaceChildren(element("code", {}, command), start, box);
    });
  }
}

function output() {
  const box = element("div", { class: "answer output", "aria-live": "polite" });
  return { box, panel: new ActionPanel(box) };
}
