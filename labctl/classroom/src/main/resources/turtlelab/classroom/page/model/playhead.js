// @ts-check
// Which moment is shown: live, frozen, or a replay of the past.

/** @import { Journal } from "./journal.js" */

/** Events that are closer than this are one step. */
const TOGETHER = 30;

export class Playhead {
  /** @type {{standing: number} | {behind: number} | undefined} */
  #past;

  get isLive() {
    return !this.#past;
  }

  get stands() {
    return this.#past !== undefined && "standing" in this.#past;
  }

  /**
   * @param {Journal} journal
   * @param {number} now
   */
  time(journal, now) {
    if (!this.#past) return now;
    const wanted = "standing" in this.#past ? this.#past.standing : now - this.#past.behind;
    return Math.min(now, Math.max(journal.begin, wanted));
  }

  goLive() {
    this.#past = undefined;
  }

  /** @param {number} time */
  standAt(time) {
    this.#past = { standing: time };
  }

  /**
   * @param {Journal} journal
   * @param {number} now
   */
  toggle(journal, now) {
    const time = this.time(journal, now);
    this.#past = this.stands ? { behind: now - time } : { standing: time };
  }

  /**
   * @param {Journal} journal
   * @param {number} now
   */
  back(journal, now) {
    const time = this.time(journal, now);
    this.standAt(journal.chronicle.stops.findLast((at) => at < time - TOGETHER) ?? journal.begin);
  }

  /**
   * After the last event comes the present.
   * @param {Journal} journal
   * @param {number} now
   */
  forth(journal, now) {
    const { stops } = journal.chronicle;
    const time = this.time(journal, now);
    const next = stops.find((at) => at > time);
    if (next === undefined) this.goLive();
    else this.standAt(stops.findLast((at) => at <= next + TOGETHER) ?? next);
  }
}
