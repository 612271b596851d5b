// @ts-check
// The texts of the table of members.

/** @import { State } from "./state.js" */

const UNKNOWN = "?";
const DAY = 24 * 3600 * 1000;
/** The limits above which an operator would look closer. etcd's manual asks for fsyncs of less than 10 ms. */
const FULL_SHARE = 0.8;
const SLOW_FSYNC_MILLIS = 10;
const EXPIRY_DAYS = 30;

/** @typedef {{text: string, isWarning: boolean}} MemberCell */

export const COLUMNS = ["size", "in use", "quota", "alarm", "fsync", "TLS"];

/**
 * A cell for each of the COLUMNS.
 * @param {State} state
 * @param {string} name
 * @param {number} time
 * @returns {MemberCell[]}
 */
export function memberCells(state, name, time) {
  const { dbBytes, dbInUseBytes, quotaBytes, alarm, tls, certificateExpires } = state.figures.get(name) ?? {};
  const latest = state.metrics.get(name)?.findLast(({ fsyncMillis }) => fsyncMillis !== undefined);
  const fsyncMillis = dbBytes === undefined ? undefined : latest?.fsyncMillis;
  return [
    { text: formatBytes(dbBytes), isWarning: (dbBytes ?? 0) > FULL_SHARE * (quotaBytes ?? Infinity) },
    { text: formatBytes(dbInUseBytes), isWarning: false },
    { text: formatBytes(quotaBytes), isWarning: false },
    { text: alarm ?? UNKNOWN, isWarning: alarm !== undefined && alarm !== "none" },
    { text: formatMillis(fsyncMillis), isWarning: (fsyncMillis ?? 0) > SLOW_FSYNC_MILLIS },
    tls === false ? { text: "none", isWarning: false } : describeExpiry(certificateExpires, time),
  ];
}

/** @param {number | undefined} bytes in the decimal units that `etcdctl endpoint status` prints */
function formatBytes(bytes) {
  if (bytes === undefined) return UNKNOWN;
  if (bytes < 1e6) return `${Math.round(bytes / 1e3)} kB`;
  return bytes < 1e9 ? `${(bytes / 1e6).toFixed(1)} MB` : `${(bytes / 1e9).toFixed(1)} GB`;
}

/** @param {number | undefined} millis */
function formatMillis(millis) {
  return millis === undefined ? UNKNOWN : `${millis.toFixed(millis < 10 ? 1 : 0)} ms`;
}

/**
 * @param {number | undefined} expires
 * @param {number} time
 */
function describeExpiry(expires, time) {
  if (expires === undefined) return { text: UNKNOWN, isWarning: false };
  if (expires <= time) return { text: "expired", isWarning: true };
  const days = Math.ceil((expires - time) / DAY);
  return { text: days === 1 ? "1 day" : `${days} days`, isWarning: days < EXPIRY_DAYS };
}
