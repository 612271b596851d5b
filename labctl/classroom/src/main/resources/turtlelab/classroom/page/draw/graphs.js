// @ts-check
// Small graphs of three metrics, with a line for each node. The chosen node's line is bold. An incident adds
// the latency of its shop's orders.

/** @import { Metric } from "../model/series.js" */
/** @import { Scene } from "../scene.js" */
import { byId, element } from "../../web/text.js";
import { series, WINDOW_MILLIS } from "../model/series.js";
import { changes, shape } from "./primitives.js";

const SIZE = 100;
const ORDER_OVERDUE = 3000;

/** @typedef {{metric: Metric, label: string, format: (value: number) => string}} Graph */

/** @type {Graph[]} */
const GRAPHS = [
  { metric: "fsyncMillis", label: "WAL fsync", format: (it) => `${rounded(it)} ms` },
  { metric: "leaderChanges", label: "Leader changes", format: String },
  {
    metric: "dbBytes",
    label: "Database size",
    format: (it) => (it < 1e6 ? `${rounded(it / 1e3)} kB` : `${rounded(it / 1e6)} MB`),
  },
];

export class Graphs {
  #changed = changes();

  /** @param {Scene} scene */
  draw(scene) {
    if (!this.#changed(Math.floor(scene.time / 1000), scene.choice.turtle)) return;
    byId("graphs").replaceChildren(...GRAPHS.map((each) => graph(each, scene)));
    drawOrders(scene);
  }
}

/**
 * @param {Graph} graph
 * @param {Scene} scene
 */
function graph({ metric, label, format }, { state, time, choice }) {
  const { lines, peak, highest } = series(state, metric, time);
  const point = (/** @type {{at: number, value: number}} */ { at, value }) =>
    `${SIZE * (1 - (time - at) / WINDOW_MILLIS)} ${SIZE * (1 - value / (peak || 1))}`;
  const paths = lines.map(({ name, runs }) => shape("path", {
    class: name === choice.turtle ? "chosen" : "",
    d: runs.map((run) => `M${run.map(point).join("L")}h0`).join(""),
  }));
  const plot = createPlot(format(peak), paths);
  const caption = highest
    ? element("p", {}, element("strong", {}, format(highest.value)), ` at ${highest.name}`)
    : element("p", {}, "no samples");
  return element("div", { id: metric, class: "graph" }, element("h2", {}, label), caption, plot);
}

/**
 * A bar for each order, so that an outage is a gap.
 * @param {Scene} scene
 */
function drawOrders({ journal: { latest }, now }) {
  byId("orders").hidden = latest.incident?.state !== "open";
  const orders = latest.orders.filter(({ acknowledged }) => now - acknowledged < WINDOW_MILLIS);
  const peak = Math.max(1, ...orders.map(({ millis }) => millis));
  const bars = orders.map(({ acknowledged, millis }) =>
    `M${SIZE * (1 - (now - acknowledged) / WINDOW_MILLIS)} ${SIZE}v${(-SIZE * millis) / peak}`);
  const last = latest.orders.at(-1);
  const silence = now - (last?.acknowledged ?? latest.incident?.began ?? now);
  const text = last && silence < ORDER_OVERDUE + last.millis
    ? `the last took ${last.millis} ms` : `none for ${Math.round(silence / 1000)} s`;
  byId("orders").replaceChildren(
    element("p", {}, "Orders: ", element("strong", {}, text)),
    createPlot(`${peak} ms`, [shape("path", { d: bars.join("") })]));
}

/**
 * @param {string} peak
 * @param {Element[]} paths
 */
function createPlot(peak, paths) {
  return shape("svg", {
    viewBox: `0 0 ${SIZE} ${SIZE}`,
    preserveAspectRatio: "none",
    role: "img",
    "aria-label": `At most ${peak} in three minutes`,
  }, ...paths);
}

/** @param {number} value */
function rounded(value) {
  return value.toFixed(value < 10 ? 1 : 0);
}
