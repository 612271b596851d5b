// @ts-check
// The logs as a table. Written, committed and applied are outline, filled and underlined.

/** @import { Scene } from "../scene.js" */
/** @import { Cell, Strip } from "../model/strips.js" */
import { byId, element, write } from "../../web/text.js";
import { COLUMNS, strips } from "../model/strips.js";
import { changes, tint } from "./pen.js";

const STAGES = {
  missing: "not there",
  untold: "not known",
  written: "written",
  doomed: "written, and will be replaced",
  committed: "committed",
  applied: "committed and applied",
};

export class Logs {
  #changed = changes();

  /** @param {Scene} scene */
  draw({ state }) {
    if (!this.#changed(state.lab, state.logs, state.health, state.members)) return;
    const { indexes, rows, copies, voters, needed } = strips(state);
    const count = (/** @type {number} */ many) =>
      element("td", { class: many >= needed ? "enough" : "" }, many > 0 ? String(many) : "");
    byId("logs").replaceChildren(
      element("thead", {}, element("tr", {}, heading("col", "entry"), ...indexes.map(column))),
      element("tbody", {}, ...rows.map(row)),
      element("tfoot", {}, element("tr", {}, heading("row", "have it"), ...copies.map(count))),
    );
    write(byId("logs-title"), `Logs, from entry ${indexes[0]}`);
    write(byId("needed"), voters > 0 ? `${needed} of ${voters} must have it` : "");
  }
}

/**
 * @param {"row" | "col"} scope
 * @param {string} text
 */
function heading(scope, text) {
  return element("th", { scope }, text);
}

/** @param {number} index of which there is room for two digits; the title has all */
function column(index) {
  const short = String(index).slice(-2);
  return element("th", { scope: "col", "aria-label": index }, short);
}

/** @param {Strip} strip */
function row({ name, cells, instead }) {
  const rest = instead
    ? [element("td", { colspan: COLUMNS }, element("span", { class: "instead" }, instead))]
    : cells.map(cell);
  return element("tr", {}, heading("row", name), ...rest);
}

/** @param {Cell} cell */
function cell({ index, stage, entry }) {
  const what = entry ? `term ${entry.term}, ${entry.kind} ${entry.key ?? ""}`.trim() : "";
  const words = [what, STAGES[stage]].filter(Boolean).join(", ");
  const sign = stage === "untold" ? "?" : String(entry?.term ?? "");
  const box = element("span", { class: `entry ${stage}`, "aria-hidden": "true" }, sign);
  const spoken = element("span", { class: "spoken" }, words);
  return element("td", { title: `${index}: ${words}` }, tint(box, entry?.term), spoken);
}
