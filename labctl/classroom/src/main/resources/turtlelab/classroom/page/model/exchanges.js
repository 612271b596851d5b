// @ts-check
// What belongs together on the stage: a message and the reason for its rejection, a request and its response.

/** @import { Call, Message, MessagePattern, Rejection } from "./events.js" */
/** @import { State } from "./state.js" */

/** The relay plans a message's arrival on a monotonic clock, and reports it in whole milliseconds. */
const ARRIVAL_TOLERANCE = 20;

/**
 * The receivers' reasons by message number. The relay and the nodes report independently, so a reason goes to the
 * last matching message that had arrived by then.
 * @param {State} state
 */
export function findReasons({ sent, rejections }) {
  /** @type {Map<number, string>} */
  const reasons = new Map();
  for (const rejection of rejections.toReversed()) {
    const message = sent.findLast((it) => it.type === "message" && !reasons.has(it.number) && matches(it, rejection));
    if (message) reasons.set(message.number, `${rejection.to} ${rejection.reason}.`);
  }
  return reasons;
}

/**
 * @param {Message} message
 * @param {Rejection & {at: number}} rejection
 */
function matches({ from, to, kind, term, fields, arrives = Infinity }, rejection) {
  return from === rejection.from && to === rejection.to && kind === rejection.kind && term === rejection.term
    && (kind !== "append" || fields?.prevLogIndex === rejection.prevLogIndex)
    && arrives <= rejection.at + ARRIVAL_TOLERANCE;
}

/**
 * @param {Message | Call} one
 * @param {Call} other
 * @returns {one is Call}
 */
export function isSameCall(one, other) {
  return one.type === "call" && one.name === other.name && one.number === other.number;
}

/**
 * @param {Call} call
 * @param {State} state
 */
export function isWaiting(call, { sent }) {
  return !sent.some((it) => isSameCall(it, call) && it.response !== undefined);
}

/**
 * Adds an arrow at its place in causal order. The relay and each node report their own events in order, but any of them
 * may be read first. All date their events by the host's clock.
 * @param {(Message | Call)[]} sent
 * @param {Message | Call} added
 */
export function insertInOrder(sent, added) {
  const isDelivered = (/** @type {Message | Call} */ it) => it.type === "message" && it.fate === "passed";
  const from = added.type === "call" ? 0 : sent.findLastIndex(isDelivered) + 1;
  const place = sent.findIndex((it, index) => index >= from && precedes(added, it));
  return place < 0 ? [...sent, added] : sent.toSpliced(place, 0, added);
}

/**
 * Within one millisecond a request comes first, and a response last. Of a dropped message it is known only that it
 * followed its sending, and a call in an earlier release's recording has no time.
 * @param {Message | Call} one
 * @param {Message | Call} other
 */
function precedes(one, other) {
  if (one.type === "message" && one.arrives === undefined) return false;
  const [first, second] = [one, other].map((it) => {
    if (it.type === "message") return (it.arrives ?? it.sent) + 0.25;
    return it.response === undefined ? it.began || NaN : (it.ended || NaN) + 0.5;
  });
  return first < second;
}

/**
 * The held message that the lesson's step moves next, and whether it drops it.
 * @param {Message[]} held
 * @param {MessagePattern[]} patterns
 */
export function findNextMove(held, patterns) {
  const allows = (/** @type {string[]} */ wanted, /** @type {string} */ it) => !wanted.length || wanted.includes(it);
  for (const { from, to, kinds, drop } of patterns) {
    const message = held.find((it) => allows(from, it.from) && allows(to, it.to) && allows(kinds, it.kind));
    if (message) return { number: message.number, drop };
  }
  return undefined;
}
