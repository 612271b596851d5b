// @ts-check
// The links between the turtles, with the faults on them.

/** @import { Fault, Link } from "../model/events.js" */
/** @import { Point } from "./layout.js" */
import { sameLink } from "../model/traffic.js";
import { classes, shape } from "./primitives.js";
import { along, degrees, translate } from "./layout.js";

/** @typedef {{from: Point, to: Point, spot: Point}} Way with the position of its marker */

/** Faults under which something still arrives. */
const HINDERING = new Set(["delay", "bandwidth", "loss", "reset", "flap"]);
const SCISSORS = "M-7 9 L-1 -9 M1 9 L7 -9";
const BARRED_ARROW = "M-22 0 H-2 M-9 -7 L-2 0 L-9 7 M4 -11 V11";

/**
 * @param {Map<string, Point>} places
 * @param {Fault[]} faults
 * @param {(one: string, other: string) => boolean} wouldBeCut
 */
export function links(places, faults, wouldBeCut) {
  const on = (/** @type {Link} */ link) =>
    faults.filter((fault) => fault.links?.some((other) => sameLink(link, other)));
  const seats = [...places];
  return seats.flatMap(([from, here], i) =>
    seats.slice(i + 1).map(([to, there]) => {
      const [forth, back] = [on({ from, to }), on({ from: to, to: from })];
      const maybe = wouldBeCut(from, to) && !(forth.some(cuts) && back.some(cuts));
      const way = { from: here, to: there, spot: along(here, there, 0.5) };
      const drawn = maybe ? cut(way, SCISSORS, "maybe") : link(way, forth, back);
      const words = [...new Set([...forth, ...back])].map((fault) => fault.words).join("; ");
      drawn.append(shape("title", {}, `${from} and ${to}: ${words || "no faults"}`));
      return drawn;
    }),
  );
}

/** @param {Fault} fault */
function cuts({ kind }) {
  return !HINDERING.has(kind);
}

/**
 * @param {Way} way
 * @param {Fault[]} forth
 * @param {Fault[]} back
 */
function link(way, forth, back) {
  if (forth.some(cuts) && back.some(cuts)) return cut(way, SCISSORS);
  if (forth.some(cuts)) return cut(way, BARRED_ARROW, "one-way");
  if (back.some(cuts)) return cut({ ...way, from: way.to, to: way.from }, BARRED_ARROW, "one-way");
  const [fault] = [...forth, ...back];
  if (!fault) return shape("g", { class: "link" }, line(way));
  const dose = fault.words.match(/\b\d+(?:\.\d+)?(?:ms|s|%|k|m)(?!\w)/i)?.[0] ?? "";
  const { x, y } = way.spot;
  const label = shape("text", { class: "note", x, y: y + 4 }, `${fault.kind} ${dose}`.trim());
  return shape("g", { class: "link slow" }, line(way), label);
}

/**
 * @param {Way} way
 * @param {string} sign
 * @param {string} [options]
 */
function cut(way, sign, options) {
  const transform = `${translate(way.spot)} rotate(${degrees(way.from, way.to)})`;
  const mark = shape("path", { class: "sign", d: sign, transform });
  return shape("g", { class: classes("link cut", options) }, line(way), mark);
}

/** @param {Way} way */
function line({ from, to }) {
  const [start, end] = [along(from, to, 0), along(from, to, 1)];
  return shape("line", { x1: start.x, y1: start.y, x2: end.x, y2: end.y });
}
