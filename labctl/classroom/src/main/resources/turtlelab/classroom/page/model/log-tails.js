// @ts-check
// The ends of all logs, side by side.

/** @import { Entry, Log } from "./events.js" */
/** @import { State } from "./state.js" */
import { turtles } from "./turtles.js";

export const COLUMNS = 10;

/**
 * @typedef {"missing" | "written" | "doomed" | "committed" | "applied" | "untold"} Stage
 *   `doomed` conflicts with a committed entry; `untold` is not reported by the node
 * @typedef {{index: number, stage: Stage, entry?: Entry}} Cell
 * @typedef {{name: string, cells: Cell[], instead?: string}} Strip
 */

/** @param {State} state */
export function strips(state) {
  const all = turtles(state).map((turtle) => ({
    ...turtle,
    log: turtle.heard && !turtle.foreign ? state.logs.get(turtle.name) : undefined,
  }));
  const logs = all.flatMap(({ log }) => log ?? []);
  const first = Math.max(1, Math.max(0, ...logs.map(end)) + 2 - COLUMNS);
  const indexes = Array.from({ length: COLUMNS }, (_, column) => first + column);
  /** @type {Strip[]} */
  const rows = all.map(({ name, log, heard, word, foreign }) => {
    if (foreign) return { name, cells: [], instead: "in another cluster" };
    if (!log) return { name, cells: [], instead: heard ? "unknown" : `unknown: ${word}` };
    if (end(log) < first - 1) return { name, cells: [], instead: `far behind, at ${end(log)}` };
    return { name, cells: indexes.map((index) => cell(log, index, logs)) };
  });
  const voters = new Set(state.members.filter((each) => !each.learner).map(({ name }) => name));
  const voting = rows.filter(({ name }) => voters.has(name));
  const copies = indexes.map((_, column) => mostAlike(voting.map(({ cells }) => cells[column])));
  return { indexes, rows, copies, voters: voters.size, needed: Math.floor(voters.size / 2) + 1 };
}

/**
 * The nextIndex and matchIndex that the leader of the highest term keeps, if it reports them.
 * @param {State} state
 */
export function leaderProgress(state) {
  const leader = turtles(state)
    .flatMap(({ role, foreign }) => (role?.role === "leader" && !foreign ? role : []))
    .sort((one, other) => other.term - one.term)
    .at(0);
  return leader && state.progress.get(leader.name);
}

/** @param {Log} log */
function end(log) {
  return log.last ?? log.commit;
}

/**
 * @param {Log} log
 * @param {number} index
 */
function entryAt(log, index) {
  return log.entries?.find((entry) => entry.index === index);
}

/**
 * @param {Log} log
 * @param {number} index
 * @param {Log[]} all
 * @returns {Cell}
 */
function cell(log, index, all) {
  if (index > end(log)) return { index, stage: log.last === undefined ? "untold" : "missing" };
  const entry = entryAt(log, index);
  if (index <= log.applied) return { index, entry, stage: "applied" };
  if (index <= log.commit) return { index, entry, stage: "committed" };
  const settled = all.filter(({ commit }) => commit >= index).map((it) => entryAt(it, index));
  const doomed = entry && settled.some((other) => other && other.term !== entry.term);
  return { index, entry, stage: doomed ? "doomed" : "written" };
}

/**
 * How many are known to have the same entry.
 * @param {(Cell | undefined)[]} cells
 */
function mostAlike(cells) {
  const terms = cells
    .filter((it) => it && it.stage !== "missing" && it.stage !== "untold")
    .map((it) => it?.entry?.term);
  return Math.max(0, ...terms.map((term) => terms.filter((other) => other === term).length));
}
