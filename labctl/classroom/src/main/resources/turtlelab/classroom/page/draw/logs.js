// @ts-check
// The logs as a table. Appended, committed and applied are outline, filled and underlined.

/** @import { Progress } from "../model/events.js" */
/** @import { Scene } from "../scene.js" */
/** @import { Cell, Strip } from "../model/log-tails.js" */
import { byId, element, write } from "../../web/text.js";
import { COLUMNS, leaderProgress, strips } from "../model/log-tails.js";
import { changes, tint } from "./primitives.js";

const STAGES = {
  missing: "missing",
  untold: "unknown",
  written: "appended",
  doomed: "conflicting, will be overwritten",
  committed: "committed",
  applied: "committed and applied",
};

/** The display names of the entries that the cluster writes for itself. */
const INTERNAL = new Map([
  ["empty", "no-op"],
  ["version", "cluster version"],
  ["compare", "hash check"],
  ["name", "member attributes"],
  ["members", "configuration change"],
]);

export class Logs {
  #changed = changes();

  /** @param {Scene} scene */
  draw({ state }) {
    const { lab, logs, health, members, clusters } = state;
    const progress = leaderProgress(state);
    const peers = JSON.stringify(progress?.peers);
    if (!this.#changed(lab, logs, health, members, clusters, peers)) return;
    const { indexes, rows, copies, voters, needed } = strips(state);
    const count = (/** @type {number} */ many) =>
      element("td", { class: many >= needed ? "enough" : "" }, many > 0 ? String(many) : "");
    const columns = [...indexes.map(column), ...progressColumns(progress)];
    byId("logs").replaceChildren(
      element("thead", {}, element("tr", {}, heading("col", "index"), ...columns)),
      element("tbody", {}, ...rows.map((strip) => row(strip, progress))),
      element("tfoot", {}, element("tr", {}, heading("row", "replicas"), ...copies.map(count))),
    );
    const quorum = voters > 0 ? `; quorum is ${needed} of ${voters}` : "";
    write(byId("logs-title"), `Logs from index ${indexes[0]}${quorum}`);
  }
}

/**
 * @param {"row" | "col"} scope
 * @param {string} text
 */
function heading(scope, text) {
  return element("th", { scope }, text);
}

/** @param {number} index only three characters fit */
function short(index) {
  return index < 1000 ? String(index) : `…${String(index).slice(-2)}`;
}

/** @param {number} index */
function column(index) {
  return element("th", { scope: "col", "aria-label": index }, short(index));
}

/** @param {Progress | undefined} progress */
function progressColumns(progress) {
  return (progress ? ["match", "next"] : []).map((label) => {
    const title = `${label}Index at ${progress?.name}`;
    return element("th", { scope: "col", class: "progress", title }, label);
  });
}

/**
 * @param {Strip} strip
 * @param {Progress | undefined} progress
 */
function row({ name, cells, instead }, progress) {
  const peer = progress?.peers.find((each) => each.name === name);
  const known = (peer ? [peer.matchIndex, peer.nextIndex] : []).map((index) =>
    element("td", { class: "progress", title: index }, short(index)));
  const rest = instead
    ? [element("td", { colspan: COLUMNS }, element("span", { class: "instead" }, instead))]
    : cells.map(cell);
  return element("tr", {}, heading("row", name), ...rest, ...known);
}

/** @param {Cell} cell */
function cell({ index, stage, entry }) {
  const kind = entry && (INTERNAL.get(entry.kind) ?? entry.kind);
  const what = entry ? `term ${entry.term}, ${kind} ${entry.key ?? ""}`.trim() : "";
  const words = [what, STAGES[stage]].filter(Boolean).join(", ");
  const sign = stage === "untold" ? "?" : String(entry?.term ?? "");
  const box = element("span", { class: `entry ${stage}`, "aria-hidden": "true" }, sign);
  box.classList.toggle("internal", INTERNAL.has(entry?.kind ?? ""));
  const spoken = element("span", { class: "spoken" }, words);
  return element("td", { title: `${index}: ${words}` }, tint(box, entry?.term), spoken);
}
