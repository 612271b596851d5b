// @ts-check
// The timeline's model: the time spans of leaders, faults and unavailable nodes.

/** @import { Moment, Seen } from "./events.js" */
/** @import { State } from "./state.js" */
import { turtles } from "./turtles.js";

/**
 * @typedef {"reign" | "gap" | "rival" | "fault" | "absence"} Kind
 * @typedef {{kind: Kind, text: string, term?: number}} Stretch
 * @typedef {Stretch & {from: number, to: number}} Span its end is infinite while it lasts
 */

const SHAPING = new Set(["lab", "node", "role", "faults", "members"]);
const MAX_ITEMS = 2000;

export class TimeSpans {
  /** @type {Span[]} */
  spans = [];
  /** @type {(Moment & {at: number})[]} */
  moments = [];
  /**
   * Where a step back or forth ends. The edges of spans are among them, because a role can arrive after its caption.
   * @type {number[]}
   */
  stops = [];
  /** @type {Map<string, Span>} */
  #lasting = new Map();

  /**
   * @param {Seen} event
   * @param {State} state after it
   */
  note(event, state) {
    if (event.type === "moment") this.moments.push(event);
    const isStep = event.type === "message" && state.clock.rate === 0;
    if (isStep || event.type === "moment" || event.type === "caption") this.#addStop(event.at);
    if (SHAPING.has(event.type)) this.#goOnWith(stretches(state), event.at);
  }

  /** @param {number} time */
  forgetBefore(time) {
    this.spans = this.spans.filter(({ from, to }) => to > time && to > from).slice(-MAX_ITEMS);
    this.moments = this.moments.filter(({ at }) => at >= time).slice(-MAX_ITEMS);
    this.stops = this.stops.filter((at) => at >= time).slice(-MAX_ITEMS);
  }

  /** @param {number} at */
  #addStop(at) {
    if (this.stops.at(-1) !== at) this.stops.push(at);
  }

  /**
   * @param {Stretch[]} present
   * @param {number} at
   */
  #goOnWith(present, at) {
    const byText = new Map(present.map((stretch) => [stretch.text, stretch]));
    for (const [text, span] of this.#lasting) {
      if (byText.delete(text)) continue;
      span.to = at;
      this.#addStop(at);
      this.#lasting.delete(text);
    }
    for (const [text, stretch] of byText) {
      const span = { ...stretch, from: at, to: Infinity };
      this.#lasting.set(text, span);
      this.spans.push(span);
      this.#addStop(at);
    }
  }
}

/** @param {State} state */
function stretches(state) {
  const all = turtles(state);
  const roles = all.flatMap(({ role }) => role ?? []);
  const [leader, ...rivals] = roles
    .filter(({ role }) => role === "leader")
    .sort((one, other) => other.term - one.term);
  /** @type {Stretch[]} */
  const found = [];
  if (leader) {
    const { name, term } = leader;
    found.push({ kind: "reign", text: `${name} leads, term ${term}`, term });
  } else {
    found.push({ kind: "gap", text: roles.length > 0 ? "no leader" : "unknown" });
  }
  for (const { name, term } of rivals) {
    found.push({ kind: "rival", text: `${name} also claims to lead`, term });
  }
  for (const { words } of state.faults) found.push({ kind: "fault", text: words });
  for (const { name, word, heard, faults } of all) {
    const told = heard || faults.length > 0 || !state.health.has(name);
    if (!told) found.push({ kind: "absence", text: `${name} ${word}` });
  }
  return found;
}
