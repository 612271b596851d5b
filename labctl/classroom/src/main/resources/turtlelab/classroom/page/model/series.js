// @ts-check
// The lines of one graph, from the nodes' metric samples.

/** @import { State } from "./state.js" */
/** @typedef {"fsyncMillis" | "leaderChanges" | "dbBytes"} Metric */

export const WINDOW_MILLIS = 3 * 60_000;
/** Three missed samples: the node was down or, for fsync, idle. */
const GAP_MILLIS = 10_000;

/**
 * Each node's points in unbroken runs, the highest value, and the node that is highest now.
 * @param {State} state
 * @param {Metric} metric
 * @param {number} time the right edge
 */
export function series(state, metric, time) {
  const lines = (state.lab?.nodes ?? []).map((name) => {
    /** @type {{name: string, at: number, value: number}[][]} */
    const runs = [];
    for (const { at, [metric]: value } of state.metrics.get(name) ?? []) {
      if (value === undefined || at < time - WINDOW_MILLIS) continue;
      if (at - (runs.at(-1)?.at(-1)?.at ?? -Infinity) > GAP_MILLIS) runs.push([]);
      runs.at(-1)?.push({ name, at, value });
    }
    return { name, runs };
  });
  const peak = Math.max(0, ...lines.flatMap(({ runs }) => runs.flat().map(({ value }) => value)));
  const latest = lines.flatMap(({ runs }) => runs.at(-1)?.at(-1) ?? []);
  const newest = Math.max(...latest.map(({ at }) => at));
  const current = latest.filter(({ at }) => newest - at <= GAP_MILLIS);
  return { lines, peak, highest: current.sort((a, b) => b.value - a.value).at(0) };
}
