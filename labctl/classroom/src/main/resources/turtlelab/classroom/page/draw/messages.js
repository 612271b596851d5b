// @ts-check
// Messages in flight: dots for heartbeats, boxes for entries, symbols for votes and responses.

/** @import { Message } from "../model/events.js" */
/** @import { Flight } from "../model/traffic.js" */
/** @import { Point } from "./layout.js" */
import { classes, set, shape, tint } from "./primitives.js";
import { along, translate } from "./layout.js";

/**
 * The first matching pattern sets the style; without a sign the message shows its name.
 * @type {[RegExp, {sign?: string, radius: number}][]}
 */
const LOOKS = [
  [/^(heartbeat|bytes)$/, { sign: "", radius: 5 }],
  [/^heartbeat/, { sign: "", radius: 3.5 }],
  [/refused/, { sign: "✕", radius: 11 }],
  [/granted|accepted|answer/, { sign: "✓", radius: 11 }],
  [/vote/, { sign: "?", radius: 12 }],
  [/^append$/, { sign: "+", radius: 0 }],
  [/^snapshot$/, { sign: "all", radius: 0 }],
  [/^(commit|forward|read|take-over)$/, { radius: 0 }],
];
const OTHER = { sign: "", radius: 6 };

/** Raft's names for the message kinds on the wire. */
const RPC_NAMES = new Map([
  ["append", "AppendEntries"],
  ["pre-vote", "PreVote"],
  ["vote", "RequestVote"],
  ["read", "ReadIndex"],
  ["snapshot", "InstallSnapshot"],
  ["take-over", "TimeoutNow"],
]);

/**
 * @param {string} kind such as `vote-granted`, which is shown as `RequestVote granted`
 * @param {Message["fields"]} [fields]
 */
export function displayName(kind, fields) {
  // A node refuses any message of a deposed leader with this kind. A real heartbeat's round is never 0.
  if (kind === "heartbeat-answer" && fields?.round === 0) return "stale leader refused";
  const [rpc, result] = kind.split(/-(?=granted|accepted|refused|answer)/);
  const name = RPC_NAMES.get(rpc) ?? rpc;
  return result ? `${name} ${result === "answer" ? "response" : result}` : name;
}

export class Messages {
  root = shape("g", { "aria-hidden": "true" });
  /** @type {Map<string, SVGElement>} */
  #drawn = new Map();

  /**
   * @param {Flight[]} flights
   * @param {Map<string, Point>} places
   */
  draw(flights, places) {
    const before = this.#drawn;
    this.#drawn = new Map();
    for (const flight of flights) {
      const [from, to] = [places.get(flight.from), places.get(flight.to)];
      if (!from || !to || from === to) continue;
      const drawn = before.get(flight.key) ?? this.root.appendChild(this.#make(flight));
      before.delete(flight.key);
      this.#drawn.set(flight.key, drawn);
      set(drawn, { transform: translate(along(from, to, flight.way, 10)) });
    }
    before.forEach((gone) => gone.remove());
  }

  /** @param {Flight} flight */
  #make({ kind, term, fate, message }) {
    const name = displayName(kind, message?.fields);
    const { sign = name, radius } = LOOKS.find(([pattern]) => pattern.test(kind))?.[1] ?? OTHER;
    const text = sign === "+" && message?.entries ? `+${message.entries}` : sign;
    const width = 16 + text.length * 8;
    const hollow = /^pre|^heartbeat./.test(kind);
    const drawn = shape("g", { class: classes("message", fate, hollow && "hollow") },
      shape("title", {}, message ? tellFields(message) : name),
      radius > 0
        ? shape("circle", { r: fate === "held" ? Math.max(radius, 8) : radius })
        : shape("rect", { x: -width / 2, y: -11, width, height: 22, rx: 6 }),
      shape("text", { y: 4.5 }, text));
    return tint(drawn, term);
  }
}

/** @param {Message} message */
export function tell({ kind, from, to, term, entries, fields }) {
  const load = entries > 0 ? `, ${entries} ${entries === 1 ? "entry" : "entries"}` : "";
  return `${displayName(kind, fields)} from ${from} to ${to}, term ${term}${load}`;
}

/**
 * The same with the RPC's arguments, such as prevLogIndex.
 * @param {Message} message
 */
export function tellFields(message) {
  const fields = Object.entries(message.fields ?? {}).map(([name, value]) => `${name}=${value}`);
  return [tell(message), ...fields].join(", ");
}
