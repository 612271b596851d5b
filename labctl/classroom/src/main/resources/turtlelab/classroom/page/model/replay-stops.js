// @ts-check
// The moments at which a replay stops.

/** @import { Seen } from "./events.js" */

/** One cause has its effects at several nodes within this time. */
const TOGETHER = 150;

/**
 * The end of each burst of events that changes the stage, while a lab has logs to show. The
 * events of a lesson's setup are left out, so a step begins as the participant found it.
 * @param {Seen[]} events
 */
export function replayStops(events) {
  /** @type {number[]} */
  const stops = [];
  let burst = -Infinity;
  let hasLogs = false;
  let isSettingUp = false;
  /** @type {string | undefined} */
  let result;
  for (const event of events) {
    if (event.type === "lab" && event.nodes.length === 0) hasLogs = false;
    if (event.type === "log") hasLogs = true;
    /** @type {string | undefined} */
    const found = event.type === "lesson" ? event.controls?.guide?.result : result;
    /** @type {boolean} */
    const wasSettingUp = isSettingUp;
    if (event.type === "lesson") isSettingUp = event.controls?.guide?.settingUp === true;
    const isVisible =
      wasSettingUp || found !== result || ["moment", "message", "log", "key"].includes(event.type);
    result = found;
    if (!hasLogs || !isVisible || isSettingUp) continue;
    if (event.at - burst <= TOGETHER) stops.pop();
    else burst = event.at;
    stops.push(event.at);
  }
  return stops;
}
