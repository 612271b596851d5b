// @ts-check
// What is known at one moment: the events up to it, folded. A state is never changed, and its
// parts stay the same objects while nothing happens to them.

/** @import * as Events from "./events.js" */

import { insertInOrder, isSameCall, isWaiting } from "./exchanges.js";

const ENTRIES_KEPT = 64;
const KEYS_KEPT = 50;
const SAMPLES_KEPT = 60;
/** The milliseconds without a heartbeat after which a node reports its timer, and by which that has arrived. */
const HEARTBEAT_OVERDUE = 130;
const UNREPORTED_MILLIS = 200;
const ORDERS_KEPT = 180;
const HELD_KEPT = 200;
const SENT_KEPT = 40;
const ANNOUNCED = new Set(["commit", "election", "node", "fault", "members"]);

/**
 * @typedef {object} State
 * @property {Events.Lab} [lab]
 * @property {Map<string, Events.Health>} health
 * @property {Map<string, Events.Role>} roles
 * @property {Map<string, {left: number, length: number, at: number}>} patience
 * @property {Map<string, Events.Log>} logs with all entries that are kept
 * @property {Events.Member[]} members
 * @property {Events.Fault[]} faults
 * @property {Events.Message[]} held the oldest first
 * @property {(Events.Message | Events.Call)[]} sent the messages delivered or dropped in slow motion, and the
 *   clients' requests and responses, in causal order
 * @property {(Events.Rejection & {at: number})[]} rejections the oldest first
 * @property {Map<string, Events.Entry[]>} overwritten what each log has lost to a conflict
 * @property {string} alert the latest overwrite in this step
 * @property {Events.Moment[]} news the latest first
 * @property {(Events.Key | Events.Unlisted)[]} changes the latest first
 * @property {Events.Leases} [leases]
 * @property {Events.Order[]} orders the oldest first
 * @property {Events.Clock} clock
 * @property {string} caption
 * @property {Events.Lesson} [lesson]
 * @property {Events.Course} [course]
 * @property {Events.Incident} [incident]
 * @property {string} [cluster] the ID of the cluster that has these members
 * @property {Map<string, string>} clusters the ID that each node reports
 * @property {Map<string, Events.Progress>} progress by leader
 * @property {Map<string, (Events.Metrics & {at: number})[]>} metrics the oldest first
 * @property {Map<string, Events.Figures>} figures
 */

/** @type {State} */
export const NOTHING = {
  health: new Map(),
  roles: new Map(),
  patience: new Map(),
  logs: new Map(),
  clusters: new Map(),
  progress: new Map(),
  metrics: new Map(),
  figures: new Map(),
  members: [],
  faults: [],
  held: [],
  sent: [],
  rejections: [],
  overwritten: new Map(),
  alert: "",
  news: [],
  changes: [],
  orders: [],
  clock: { type: "clock", rate: 1, changeable: false },
  caption: "",
};

/**
 * @param {State} state
 * @param {Events.Seen} event
 * @returns {State}
 */
export function fold(state, event) {
  switch (event.type) {
    case "lab": return { ...(event.nodes.length > 0 ? state : withoutLab(state)), lab: event };
    case "node": return withHealth(state, event);
    case "call": return withCall(state, event);
    case "rejection": return { ...state, rejections: [...state.rejections, event].slice(-SENT_KEPT) };
    case "role": return { ...state, roles: new Map(state.roles).set(event.name, event) };
    case "patience": return { ...state, patience: new Map(state.patience).set(event.name, event) };
    case "log":
      return { ...state, logs: withLog(state.logs, event), overwritten: withLost(state, event) };
    case "moment":
      if (event.topic === "overwrite") return { ...state, alert: event.text };
      return ANNOUNCED.has(event.topic) ? { ...state, news: [event, ...state.news].slice(0, 2) }
        : state;
    case "members": return { ...state, members: event.members ?? [], cluster: event.cluster };
    case "cluster":
      return { ...state, clusters: new Map(state.clusters).set(event.name, event.id) };
    case "progress": return { ...state, progress: new Map(state.progress).set(event.name, event) };
    case "metrics": {
      const samples = [...(state.metrics.get(event.name) ?? []), event].slice(-SAMPLES_KEPT);
      return { ...state, metrics: new Map(state.metrics).set(event.name, samples) };
    }
    case "figures": return { ...state, figures: new Map(state.figures).set(event.name, event) };
    case "faults": return { ...state, faults: event.faults ?? [] };
    case "message": return withMessage(state, event);
    case "key":
    case "unlisted": return { ...state, changes: [event, ...state.changes].slice(0, KEYS_KEPT) };
    case "keys-reset": return { ...state, changes: [] };
    case "leases": return { ...state, leases: event };
    case "order": return { ...state, orders: [...state.orders, event].slice(-ORDERS_KEPT) };
    case "clock": return withClock(state, event, event.at);
    case "caption": return { ...state, caption: event.text };
    case "lesson":
      return { ...state, lesson: event, ...(event.step !== state.lesson?.step && { alert: "" }) };
    case "course": return { ...state, course: event };
    case "pager": return { ...state, incident: event.incident };
    default: return state;
  }
}

/**
 * The next lab has nodes of the same names, but none of their keys, logs and metrics.
 * @param {State} state
 */
function withoutLab({ caption, clock, members, faults, lesson, course, incident }) {
  return { ...NOTHING, caption, clock, members, faults, lesson, course, incident };
}

/**
 * The share of its election timeout that a node has left, from 0 to 1.
 * @param {State} state
 * @param {string} name
 * @param {number} time
 */
export function timerLeft(state, name, time) {
  const event = state.patience.get(name);
  if (!event || event.length <= 0) return undefined;
  return Math.min(1, leftAt(event, state.clock.rate, time) / event.length);
}

/**
 * @param {{left: number, length: number, at: number}} event
 * @param {number} rate
 * @param {number} time
 */
function leftAt(event, rate, time) {
  const passed = Math.max(0, time - event.at) * rate;
  // At normal speed a node reports no heartbeat that resets its timer, but it reports a missing one.
  const isKeptReset = rate === 1 && event.length - event.left < HEARTBEAT_OVERDUE;
  return Math.max(0, event.left - (isKeptReset ? Math.min(passed, UNREPORTED_MILLIS) : passed));
}

/**
 * Election timers ran at the old rate up to now, and run at the new one from here.
 * @param {State} state
 * @param {Events.Clock} clock
 * @param {number} at
 */
function withClock(state, clock, at) {
  const patience = new Map();
  for (const [name, event] of state.patience) {
    patience.set(name, { left: leftAt(event, state.clock.rate, at), length: event.length, at });
  }
  // What happened at normal speed is no part of the next slow motion.
  const isFresh = state.clock.rate === 1 || clock.rate === 1;
  const held = clock.rate === 0 ? state.held : [];
  return { ...state, clock, patience, held, ...(isFresh && { sent: [], rejections: [], news: [] }) };
}

/**
 * @param {State["logs"]} logs
 * @param {Events.Log} event
 */
function withLog(logs, event) {
  const fresh = event.entries ?? [];
  const end = Math.min(fresh[0]?.index ?? Infinity, (event.last ?? -1) + 1);
  const kept = (logs.get(event.name)?.entries ?? []).filter((entry) => entry.index < end);
  const entries = [...kept, ...fresh].slice(-ENTRIES_KEPT);
  return new Map(logs).set(event.name, { ...event, entries });
}

/**
 * A conflicting entry is deleted with all that follow it.
 * @param {State} state
 * @param {Events.Log} event
 */
function withLost({ logs, overwritten }, { name, entries = [] }) {
  const old = logs.get(name)?.entries ?? [];
  const conflict = entries.find(({ index, term }) =>
    old.some((it) => it.index === index && it.term !== term));
  if (!conflict) return overwritten;
  return new Map(overwritten).set(name, old.filter(({ index }) => index >= conflict.index));
}

/**
 * @param {State} state
 * @param {Events.Message} message
 */
function withMessage(state, message) {
  const { rate } = state.clock;
  const isOther = (/** @type {{number: number}} */ it) => it.number !== message.number;
  if (message.fate === "held") {
    const held = [...state.held.filter(isOther), message].slice(-HELD_KEPT);
    return { ...state, held, sent: state.sent.filter(isOther) };
  }
  const isRoutine = rate === 1 || (rate > 0 && message.kind.startsWith("heartbeat"));
  if (isRoutine && state.held.every(isOther)) return state;
  const sent = insertInOrder(state.sent.filter(isOther), message).slice(-SENT_KEPT);
  return { ...state, held: state.held.filter(isOther), sent };
}

/**
 * A fast call is first seen with its response, but its request is drawn too.
 * @param {State} state
 * @param {Events.Call} call
 * @returns {State}
 */
function withCall(state, call) {
  const request = { ...call, response: undefined, failed: false };
  const sent = state.sent.some((it) => isSameCall(it, call)) ? state.sent : insertInOrder(state.sent, request);
  if (call.response === undefined) return { ...state, sent: sent.slice(-SENT_KEPT) };
  const text = `The client's ${call.request} at ${call.name} ${call.failed ? "fails:" : "returns"} ${call.response}`;
  /** @type {Events.Moment} */
  const moment = { type: "moment", topic: "client", text };
  return { ...state, sent: insertInOrder(sent, call).slice(-SENT_KEPT), news: [moment, ...state.news].slice(0, 2) };
}

/**
 * A node that stops cannot report that its clients have lost their connections.
 * @param {State} state
 * @param {Events.Health} event
 */
function withHealth(state, event) {
  let next = { ...state, health: new Map(state.health).set(event.name, event) };
  if (event.condition !== "stopped") return next;
  for (const it of state.sent) {
    if (it.type === "call" && it.name === event.name && isWaiting(it, state)) {
      next = withCall(next, { ...it, response: "connection lost", failed: true, ended: undefined });
    }
  }
  return next;
}
