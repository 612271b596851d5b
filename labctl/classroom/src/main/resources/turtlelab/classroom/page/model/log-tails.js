// @ts-check
// The ends of all logs, side by side.

/** @import { Entry, Log } from "./events.js" */
/** @import { State } from "./state.js" */
import { turtles } from "./turtles.js";

const COLUMNS = 10;
const STAGE_COLUMNS = 4;
const KEY_COLUMNS = { alone: 4, besideLesson: 3 };

/** The display names of the entries that the cluster writes for itself. */
export const INTERNAL = new Map([
  ["empty", "no-op"],
  ["version", "cluster version"],
  ["compare", "hash check"],
  ["name", "member attributes"],
  ["members", "configuration change"],
]);

/** The kinds of entries that a new cluster writes for itself. */
const BOOTSTRAP = new Set(["name", "version"]);

/**
 * @typedef {"missing" | "written" | "doomed" | "committed" | "applied" | "untold"} Stage
 *   `doomed` conflicts with a committed entry; `untold` is not reported by the node
 * @typedef {{index: number, stage: Stage, entry?: Entry, lost?: Entry, diverged?: boolean}} Cell
 * @typedef {{name: string, cells: Cell[], instead?: string, stale?: string}} Strip
 *   `stale` says why the log is only the last one seen
 */

/**
 * @param {State} state
 * @param {boolean} isStage whether it has few columns, which leave out the bootstrap
 */
export function strips(state, isStage = false) {
  const all = turtles(state).map((turtle) => ({
    ...turtle,
    log: turtle.foreign ? undefined : state.logs.get(turtle.name),
  }));
  const logs = all.flatMap(({ log }) => log ?? []);
  const width = state.lesson?.name || state.incident ? KEY_COLUMNS.besideLesson : KEY_COLUMNS.alone;
  const hasKeys = logs.some(({ entries }) => entries?.length);
  const { indexes, folds } = hasKeys && !isStage ? foldColumns(logs, width) : listColumns(logs, isStage);
  const first = folds.get(indexes[0]) ?? indexes[0];
  /** @type {Strip[]} */
  const rows = all.map(({ name, log, heard, word, foreign }) => {
    if (foreign) return { name, cells: [], instead: "in another cluster" };
    if (!log) return { name, cells: [], instead: heard ? "unknown" : `unknown: ${word}` };
    const stale = heard ? undefined : word;
    if (end(log) < first - 1) return { name, stale, cells: [], instead: `behind, at ${end(log)}` };
    const lostAt = (/** @type {number} */ index) =>
      state.overwritten.get(name)?.find((it) => it.index === index);
    const isUnsafe = state.lab?.warning !== undefined;
    const cells = indexes.map((index) => ({ ...cell(log, index, logs, isUnsafe), lost: lostAt(index) }));
    return { name, stale, cells };
  });
  const voters = new Set(state.members.filter((each) => !each.learner).map(({ name }) => name));
  const voting = rows.filter(({ name }) => voters.has(name));
  // A new member begins with its configuration as committed entries, which no majority has replicated.
  const copies = indexes.map((index, column) =>
    (folds.has(index) ? 0 : mostAlike(voting.map(({ cells }) => cells[column]))));
  return { indexes, folds, rows, copies, voters: voters.size, needed: Math.floor(voters.size / 2) + 1 };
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

/**
 * A column for each of the clients' last entries, and one for each run of internal entries between them.
 * @param {Log[]} logs
 * @param {number} width how many of the clients' entries fit
 * @returns {{indexes: number[], folds: Map<number, number>}} `folds` has the first index of a run by its last
 */
function foldColumns(logs, width) {
  const last = Math.max(...logs.map(end));
  /** @type {number[]} */
  const indexes = [];
  const folds = new Map();
  for (let index = last; indexes.length - folds.size < width; index--) {
    const entries = logs.flatMap((log) => entryAt(log, index) ?? []);
    if (entries.length === 0) break;
    const isInternal = entries.every(({ kind, term }) => INTERNAL.has(kind) && term === entries[0].term);
    if (!isInternal || !folds.has(indexes[0])) indexes.unshift(index);
    if (isInternal) folds.set(indexes[0], index);
  }
  for (let index = last + 1; indexes.length - folds.size < width; index++) indexes.push(index);
  return { indexes, folds };
}

/**
 * @param {Log[]} logs
 * @param {boolean} isStage
 * @returns {ReturnType<typeof foldColumns>}
 */
function listColumns(logs, isStage) {
  const first = firstIndex(logs, isStage);
  const indexes = Array.from({ length: isStage ? STAGE_COLUMNS : COLUMNS }, (_, column) => first + column);
  return { indexes, folds: new Map() };
}

/**
 * @param {Log[]} logs
 * @param {boolean} isStage
 */
function firstIndex(logs, isStage) {
  const last = Math.max(0, ...logs.map(end));
  if (!isStage) return Math.max(1, last + 2 - COLUMNS);
  const own = logs.flatMap(({ entries = [] }) => entries.filter(({ kind }) => BOOTSTRAP.has(kind)));
  return Math.max(1, last + 1 - STAGE_COLUMNS, ...own.map(({ index }) => index));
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
 * @param {boolean} isUnsafe whether a safety rule is off
 * @returns {Cell}
 */
function cell(log, index, all, isUnsafe) {
  if (index > end(log)) return { index, stage: log.last === undefined ? "untold" : "missing" };
  const entry = entryAt(log, index);
  const settled = all.filter(({ commit }) => commit >= index).map((it) => entryAt(it, index));
  const conflicts = entry && settled.some((other) => other && other.term !== entry.term);
  // When a challenge has broken a rule, the entry that has replaced a committed one is not the loser.
  if (index > log.commit) return { index, entry, stage: conflicts && !isUnsafe ? "doomed" : "written" };
  const stage = index <= log.applied ? "applied" : "committed";
  return { index, entry, stage, diverged: conflicts };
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
