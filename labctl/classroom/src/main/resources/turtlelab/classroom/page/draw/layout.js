// @ts-check
// The layout of the turtles: a ring that grows with their number, the first on top.

/** @typedef {{x: number, y: number}} Point */

const WIDER = 1.18;
const FLATTER = { few: 0.62, many: 0.75 };
const MARGIN = { side: 235, top: 84, bottom: 70 };
const LEAST = { width: 560, height: 380 };
const COMPACT_MARGIN = { side: 275, top: 78, bottom: 66 };

/**
 * Such a ring stays round, so that the labels outside it do not cover each other.
 * @param {number} count
 */
function isCrowded(count) {
  return count > 5;
}

/**
 * @param {string[]} names
 * @param {boolean} isCompact whether the ring is flattened
 */
export function places(names, isCompact = false) {
  const count = names.length;
  const [spacing, wider] = isCrowded(count) ? [30, 1] : [37, WIDER];
  const radius = count < 2 ? 0 : Math.max(count === 4 ? 175 : 150, count * spacing);
  const flatter = isCompact && !isCrowded(count) ? FLATTER[count > 3 ? "many" : "few"] : 1;
  const start = count === 2 ? Math.PI : -Math.PI / 2;
  return new Map(names.map((name, i) => {
    const angle = start + (2 * Math.PI * i) / count;
    return [name, { x: wider * radius * Math.cos(angle), y: flatter * radius * Math.sin(angle) }];
  }));
}

/**
 * The `viewBox` that holds them with their names.
 * @param {Point[]} points
 * @param {boolean} isCompact whether the labels are enlarged
 */
export function frame(points, isCompact) {
  const margin = isCompact ? COMPACT_MARGIN : MARGIN;
  const top = Math.min(0, ...points.map(({ y }) => y)) - margin.top;
  const bottom = Math.max(0, ...points.map(({ y }) => y)) + margin.bottom;
  const reach = Math.max(0, ...points.map(({ x }) => Math.abs(x))) + margin.side;
  const width = Math.max(LEAST.width, 2 * reach);
  const height = Math.max(isCompact ? 0 : LEAST.height, bottom - top);
  return [-width / 2, (top + bottom - height) / 2, width, height].map(Math.round).join(" ");
}

/**
 * Clockwise from the right.
 * @param {Point} from
 * @param {Point} to
 */
export function degrees(from, to) {
  return (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI;
}

/**
 * A point on the way between two turtles, from rim to rim, keeping to the right.
 * @param {Point} from
 * @param {Point} to
 * @param {number} way from 0 to 1
 * @param {number} aside
 */
export function along(from, to, way, aside = 0) {
  const rim = 58;
  const length = Math.hypot(to.x - from.x, to.y - from.y);
  const [x, y] = [(to.x - from.x) / length, (to.y - from.y) / length];
  const far = rim + (length - 2 * rim) * way;
  return { x: from.x + x * far - y * aside, y: from.y + y * far + x * aside };
}

/** @param {Point} point */
export function translate({ x, y }) {
  return `translate(${x.toFixed(1)} ${y.toFixed(1)})`;
}
