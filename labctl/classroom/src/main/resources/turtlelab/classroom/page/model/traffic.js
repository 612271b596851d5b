// @ts-check
// The positions of messages at a given time. Messages too fast to see are slowed down,
// and similar ones are sampled.

/** @import { Flow, Link, Message } from "./events.js" */
/** @import { Journal } from "./journal.js" */
/** @import { State } from "./state.js" */

const MIN_TRAVEL = 450;
const MAX_TRAVEL = 1500;
/** At full speed one message of a kind is shown on a link in this time. */
const SAMPLE = 600;
/** Where the next of the held messages waits, and where lost ones end. */
const GATE = 0.45;

/**
 * @typedef {object} Flight
 * @property {string} key
 * @property {string} from
 * @property {string} to
 * @property {string} kind
 * @property {number} term
 * @property {number} way from 0 at the sender to 1 at the receiver
 * @property {"passed" | "held" | "lost"} fate
 * @property {Message} [message] absent for aggregated traffic
 */

/**
 * @param {Journal} journal
 * @param {number} time
 */
export function walking(journal, time) {
  const state = journal.stateAt(time);
  const since = Math.floor((time - MAX_TRAVEL) / SAMPLE) * SAMPLE;
  const sampled = new Set();
  /** @type {Map<string, Flight>} */
  const flights = new Map();
  for (const event of journal.between(since, time)) {
    if (event.type !== "message" && event.type !== "flow") continue;
    const walks = event.type === "flow" ? ofFlow(event, state, time) : ofMessage(event, time);
    for (const flight of walks) {
      const sample = [flight.from, flight.to, flight.kind, Math.floor(event.at / SAMPLE)].join();
      if (sampled.has(sample) && (state.clock.rate === 1 || !flight.message)) continue;
      sampled.add(sample);
      flights.set(flight.key, flight);
    }
  }
  return [...flights.values()].filter(({ way, fate }) => way < (fate === "lost" ? GATE + 0.15 : 1));
}

/**
 * Those that are held, in a queue on each link.
 * @param {State} state
 * @returns {Flight[]}
 */
export function waiting({ held }) {
  return held.map((message, place) => {
    const ahead = held.slice(0, place).filter((other) => sameLink(other, message)).length;
    return flightOf(message, Math.max(0, GATE - ahead * 0.16));
  });
}

/**
 * @param {Link} one
 * @param {Link} other
 */
export function sameLink(one, other) {
  return one.from === other.from && one.to === other.to;
}

/**
 * @param {Message} message
 * @param {number} way
 * @returns {Flight}
 */
function flightOf(message, way) {
  return { ...message, key: `${message.number} ${message.fate}`, way, message };
}

/**
 * @param {Message & {at: number}} message
 * @param {number} time
 */
function ofMessage(message, time) {
  if (message.fate === "held") return [];
  const walk = Math.min(MAX_TRAVEL, Math.max(MIN_TRAVEL, (message.arrives ?? 0) - message.at));
  const start = message.at - message.sent > MIN_TRAVEL ? GATE : 0; // it has been held
  return [flightOf(message, start + ((1 - start) * (time - message.at)) / walk)];
}

/**
 * @param {Flow & {at: number}} flow
 * @param {State} state
 * @param {number} time
 * @returns {Flight[]}
 */
function ofFlow({ from, to, kinds = {}, bytes, at }, state, time) {
  const named = Object.keys(kinds).filter((kind) => kinds[kind] > 0);
  const term = state.roles.get(from)?.term ?? 0;
  const way = (time - at) / MIN_TRAVEL;
  return (named.length > 0 || bytes === 0 ? named : ["bytes"]).map((kind) => {
    return { key: [from, to, kind, at].join(), from, to, kind, term, way, fate: "passed" };
  });
}
