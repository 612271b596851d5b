// @ts-check
// The events of the last minutes, and the state at any time among them.

/** @import { Seen } from "./events.js" */
/** @import { State } from "./state.js" */
import { Chronicle } from "./chronicle.js";
import { fold, NOTHING } from "./state.js";

export const KEPT_MILLIS = 10 * 60_000;
const CHAPTER_EVENTS = 500;
const MOST_CHAPTERS = 600;

export class Journal {
  /**
   * Each knows the state before it, so no moment is more than one chapter of folding away.
   * @type {{before: State, events: Seen[]}[]}
   */
  #chapters = [];
  #begin = Infinity;
  #end = -Infinity;
  /** @type {{time: number, state: State} | undefined} */
  #asked;

  latest = NOTHING;
  chronicle = new Chronicle();

  /**
   * @param {Seen[]} events
   * @param {number} now of the server, as it sent them
   */
  add(events, now) {
    for (const event of events) this.#append({ ...event, at: Math.max(event.at, this.#end) });
    while (this.#chapters.length > MOST_CHAPTERS || this.#opening(1) < now - KEPT_MILLIS) {
      this.#chapters.shift();
    }
    this.#begin = Math.min(now, Math.max(this.#opening(0), now - KEPT_MILLIS));
    this.chronicle.forgetBefore(this.#begin);
  }

  /** The earliest time that can be shown. */
  get begin() {
    return this.#begin;
  }

  /** @param {number} time */
  stateAt(time) {
    if (time >= this.#end) return this.latest;
    if (this.#asked?.time !== time) {
      const chapter = this.#chapters.findLast(({ events }) => events[0].at <= time);
      const state = chapter?.events.filter(({ at }) => at <= time).reduce(fold, chapter.before);
      this.#asked = { time, state: state ?? this.#chapters[0].before };
    }
    return this.#asked.state;
  }

  /**
   * @param {number} from
   * @param {number} to
   */
  between(from, to) {
    return this.#chapters
      .filter(({ events }) => events[0].at <= to && events[events.length - 1].at >= from)
      .flatMap(({ events }) => events.filter(({ at }) => at >= from && at <= to));
  }

  /** @param {number} chapter */
  #opening(chapter) {
    return this.#chapters[chapter]?.events[0].at ?? Infinity;
  }

  /** @param {Seen} event */
  #append(event) {
    const open = this.#chapters.at(-1);
    if (open && open.events.length < CHAPTER_EVENTS) open.events.push(event);
    else this.#chapters.push({ before: this.latest, events: [event] });
    this.#end = event.at;
    this.latest = fold(this.latest, event);
    this.chronicle.note(event, this.latest);
  }
}
