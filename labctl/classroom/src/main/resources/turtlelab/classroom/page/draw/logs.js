// @ts-check
// The logs as a table. Appended, committed and applied are outline, filled and underlined.

/** @import { Scene } from "../scene.js" */
/** @import { Cell, Strip } from "../model/log-tails.js" */
import { byId, element, write } from "../../web/text.js";
import { COLUMNS, strips } from "../model/log-tails.js";
import { changes, tint } from "./primitives.js";

const STAGES = {
  missing: "missing",
  untold: "unknown",
  written: "appended",
  doomed: "conflicting, will be overwritten",
  committed: "committed",
  applied: "committed and applied",
};

/** Display names for the entry kinds whose wire value is not self-explanatory. */
const KIND_NAMES = new Map([
  ["compare", "hash check"],
  ["name", "member attributes"],
  ["members", "configuration change"],
]);

export class Logs {
  #changed = changes();

  /** @param {Scene} scene */
  draw({ state }) {
    if (!this.#changed(state.lab, state.logs, state.health, state.members)) return;
    const { indexes, rows, copies, voters, needed } = strips(state);
    const count = (/** @type {number} */ many) =>
      element("td", { class: many >= needed ? "enough" : "" }, many > 0 ? String(many) : "");
    byId("logs").replaceChildren(
      element("thead", {}, element("tr", {}, heading("col", "index"), ...indexes.map(column))),
      element("tbody", {}, ...rows.map(row)),
      element("tfoot", {}, element("tr", {}, heading("row", "replicas"), ...copies.map(count))),
    );
    write(byId("logs-title"), `Logs, from index ${indexes[0]}`);
    write(byId("needed"), voters > 0 ? `quorum: ${needed} of ${voters}` : "");
  }
}

/**
 * @param {"row" | "col"} scope
 * @param {string} text
 */
function heading(scope, text) {
  return element("th", { scope }, text);
}

/** @param {number} index only two digits fit; the title has the full index */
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
  const kind = entry && (KIND_NAMES.get(entry.kind) ?? entry.kind);
  const what = entry ? `term ${entry.term}, ${kind} ${entry.key ?? ""}`.trim() : "";
  const words = [what, STAGES[stage]].filter(Boolean).join(", ");
  const sign = stage === "untold" ? "?" : String(entry?.term ?? "");
  const box = element("span", { class: `entry ${stage}`, "aria-hidden": "true" }, sign);
  const spoken = element("span", { class: "spoken" }, words);
  return element("td", { title: `${index}: ${words}` }, tint(box, entry?.term), spoken);
}
