// @ts-check
// What belongs together on the stage: a message and the reason for its rejection, a request and its response.

/** @import { Call, Message, Rejection } from "./events.js" */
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
