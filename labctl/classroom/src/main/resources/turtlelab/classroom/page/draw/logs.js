// @ts-check
// The logs as a table. Appended, committed and applied are outline, filled and underlined.

/** @import { Entry, Progress } from "../model/events.js" */
/** @import { Scene } from "../scene.js" */
/** @import { Cell, Strip } from "../model/log-tails.js" */
import { byId, element, write } from "../../web/text.js";
import { INTERNAL, leaderProgress, strips } from "../model/log-tails.js";
import { changes, tint } from "./primitives.js";

const STAGES = {
  missing: "missing",
  untold: "unknown",
  written: "appended",
  doomed: "conflicting, will be overwritten",
  committed: "committed",
  applied: "committed and applied",
};

export class Logs {
  #changed = changes();

  /** @param {Scene["choice"]} choice a click on a row selects its turtle */
  constructor(choice) {
    byId("logs").onclick = ({ target }) => {
      const row = target instanceof Element ? target.closest("[data-turtle]") : null;
      choice.turtle = row?.getAttribute("data-turtle") ?? choice.turtle;
    };
  }

  /** @param {Scene} scene */
  draw({ state, isStage }) {
    const { lab, logs, health, members, clusters } = state;
    const progress = isStage ? leaderProgress(state) : undefined;
    const peers = JSON.stringify(progress?.peers);
    if (!this.#changed(lab, logs, health, members, clusters, peers, isStage)) return;
    const { indexes, folds, rows, copies, voters, needed } = strips(state, isStage);
    byId("logs").classList.toggle("many", rows.length > 3);
    const count = (/** @type {number} */ many) =>
      element("td", { class: many >= needed ? "enough" : "" }, many > 0 ? String(many) : "");
    const columns = [...indexes.map((it) => column(it, folds.get(it))), ...progressColumns(progress)];
    byId("logs").replaceChildren(
      element("thead", {}, element("tr", {}, heading("col", "index"), ...columns)),
      element("tbody", {}, ...rows.map((strip) => row(strip, indexes.length, folds, progress))),
      element("tfoot", {}, element("tr", {}, heading("row", "replicas"), ...copies.map(count))),
    );
    const quorum = voters > 0 ? `; quorum is ${needed} of ${voters}` : "";
    write(byId("logs-title"), `Raft logs${quorum}`);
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

/**
 * @param {number} index
 * @param {number | undefined} first of the internal entries that the column folds
 */
function column(index, first) {
  if (first !== undefined) {
    return element("th", { scope: "col", class: "fold" }, element("span", { class: "spoken" }, `${first} to ${index}`));
  }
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
 * @param {number} width
 * @param {Map<number, number>} folds
 * @param {Progress | undefined} progress
 */
function row({ name, cells, instead, stale }, width, folds, progress) {
  const peer = progress?.peers.find((each) => each.name === name);
  const known = (peer ? [peer.matchIndex, peer.nextIndex] : []).map((index) =>
    element("td", { class: "progress", title: index }, short(index)));
  const rest = instead
    ? [element("td", { colspan: width }, element("span", { class: "instead" }, instead))]
    : cells.map((it) => (folds.has(it.index) ? foldedCell(it, folds.get(it.index)) : cell(it)));
  const title = heading("row", name);
  if (!stale) return element("tr", { "data-turtle": name }, title, ...rest, ...known);
  title.append(element("small", {}, ` ${stale}`));
  const attributes = { class: "stale", title: "The last known log", "data-turtle": name };
  return element("tr", attributes, title, ...rest, ...known);
}

/** @param {Entry} entry */
export function entryName({ kind, key }) {
  return key || (kind === "empty" ? "no-op" : INTERNAL.has(kind) ? "setup" : kind);
}

/**
 * An entry's name with the value that it writes, which tells the writes of one key apart.
 * @param {Entry} entry
 */
export function entryLabel(entry) {
  return entry.value ? `${entryName(entry)}=${entry.value}` : entryName(entry);
}

/** @param {Cell} cell */
function cell({ index, stage, entry, lost, diverged }) {
  const kind = entry && (INTERNAL.get(entry.kind) ?? entry.kind);
  const what = entry ? `term ${entry.term}, ${kind} ${entry.key ? entryLabel(entry) : ""}`.trim() : "";
  const history = lost && `replaces ${entryLabel(lost)} of term ${lost.term}`;
  const words = [what, STAGES[stage], diverged && "differs from another committed entry", history]
    .filter(Boolean).join(", ");
  const sign = stage === "untold" ? "?" : String(entry?.term ?? "");
  const box = element("span", { class: `entry ${stage}`, "aria-hidden": "true" }, sign);
  box.classList.toggle("internal", INTERNAL.has(entry?.kind ?? ""));
  box.classList.toggle("diverged", diverged === true);
  if (entry) box.append(content(entry));
  const spoken = element("span", { class: "spoken" }, words);
  const made = element("td", { title: `${index}: ${words}` }, tint(box, entry?.term), spoken);
  if (lost) {
    const struck = `${lost.term} ${entryLabel(lost)}`;
    made.append(element("s", { class: "overwritten", "aria-hidden": "true" }, struck));
  }
  return made;
}

/** @param {Entry} entry */
function content(entry) {
  const name = element("bdi", { class: "key" }, entryName(entry));
  if (!entry.value) return name;
  return element("span", { class: "pair" }, name, element("bdi", { class: "value" }, entry.value));
}

/**
 * @param {Cell} last
 * @param {number | undefined} first
 */
function foldedCell({ index, stage }, first) {
  const isMissing = stage === "missing";
  const what = first === index ? `internal entry ${index}` : `internal entries ${first} to ${index}`;
  const words = isMissing ? `${what}, of which this log lacks the end` : what;
  const box = element("span", { class: `entry ${isMissing ? "missing" : "folded"}`, "aria-hidden": "true" });
  return element("td", { title: words }, box, element("span", { class: "spoken" }, words));
}
