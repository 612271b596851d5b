// @ts-check
// The moments at which a replay stops.

/** @import { Seen } from "./events.js" */

/** One cause has its effects at several nodes within this time. */
const TOGETHER = 150;

/** The lesson is polled, so its setup can be reported this long after it has deleted the old lab. */
const SETUP_LATENCY = 30_000;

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
  let setupReported = -Infinity;
  /** @type {string | undefined} */
  let result;
  for (const event of events) {
    if (event.type === "lab" && event.nodes.length === 0) {
      hasLogs = false;
      setupReported = findSetupReport(events, event.at);
    }
    if (event.type === "log") hasLogs = true;
    /** @type {string | undefined} */
    const found = event.type === "lesson" ? event.controls?.guide?.result : result;
    /** @type {boolean} */
    const wasSettingUp = isSettingUp;
    if (event.type === "lesson") isSettingUp = reportsSetup(event);
    const isVisible =
      wasSettingUp || found !== result || ["moment", "message", "log", "key"].includes(event.type);
    result = found;
    if (!hasLogs || !isVisible || isSettingUp || event.at < setupReported) continue;
    if (event.at - burst <= TOGETHER) stops.pop();
    else burst = event.at;
    stops.push(event.at);
  }
  return stops;
}

/**
 * The time of the report that a setup deleted the lab, or -Infinity if the participant did.
 * @param {Seen[]} events
 * @param {number} deleted the time at which the lab was gone
 */
function findSetupReport(events, deleted) {
  const report = events.find((it) => it.at >= deleted && reportsSetup(it));
  return report && report.at - deleted <= SETUP_LATENCY ? report.at : -Infinity;
}

/** @param {Seen} event */
function reportsSetup(event) {
  return event.type === "lesson" && event.controls?.guide?.settingUp === true;
}
