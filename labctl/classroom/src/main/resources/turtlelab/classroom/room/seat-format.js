// @ts-check
// A seat as the server reports it, and its text formatting.

/**
 * @typedef {object} Seat
 * @property {number} seat
 * @property {string} name
 * @property {"stuck" | "working" | "done" | "idle" | "away" | "left"} state
 * @property {string} remark
 * @property {string} lesson
 * @property {number} step
 * @property {number} steps 0 where the teacher does not have the lesson
 * @property {number} seconds
 * @property {number} attempts
 * @property {number} hints
 * @property {boolean} hand
 * @property {number} handSeconds
 * @property {string} question
 * @property {{labSeat: number, failingCheck: string, view?: string,
 *   incidents: {name: string, state: string, points: number, minutes: number}[]}} details
 */

/** @param {number} seconds */
export function length(seconds) {
  return seconds < 60 ? `${seconds} s` : `${Math.floor(seconds / 60)} min`;
}

/** @param {Seat} seat */
export function who({ seat, name }) {
  return name ? `seat ${seat} (${name})` : `seat ${seat}`;
}

/**
 * @param {number} number
 * @param {string} thing
 */
export function count(number, thing) {
  return `${number} ${thing}${number === 1 ? "" : "s"}`;
}

/** @param {Seat[]} seats */
export function summary(seats) {
  const hands = seats.filter((seat) => seat.hand).length;
  const parts = [count(seats.filter((seat) => seat.state !== "left").length, "seat")];
  if (hands > 0) parts.push(`${count(hands, "hand")} up`);
  for (const state of ["stuck", "done", "away"]) {
    const number = seats.filter((seat) => seat.state === state).length;
    if (number > 0) parts.push(`${number} ${state}`);
  }
  return parts.join(", ");
}

/**
 * How many are at each lesson, the fullest first.
 * @param {Seat[]} seats
 */
export function byLesson(seats) {
  const present = seats.filter((seat) => seat.lesson && seat.state !== "left");
  return [...Map.groupBy(present, (seat) => seat.lesson)]
    .sort(([one, these], [other, those]) => those.length - these.length || one.localeCompare(other))
    .map(([lesson, there]) => `${lesson}: ${there.length}`);
}
