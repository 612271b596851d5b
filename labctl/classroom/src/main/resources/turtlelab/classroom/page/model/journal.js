// @ts-check
// The events of the last minutes, and the state at any time among them.

/** @import { Seen } from "./events.js" */
/** @import { State } from "./state.js" */
import { TimeSpans } from "./time-spans.js";
import { fold, NOTHING } from "./state.js";

export const KEPT_MILLIS = 10 * 60_000;
const CHUNK_EVENTS = 500;
const MAX_CHUNKS = 600;

export class Journal {
  /**
   * Each chunk stores the state before it, so a lookup replays at most one chunk.
   * @type {{before: State, events: Seen[]}[]}
   */
  #chunks = [];
  #begin = Infinity;
  #end = -Infinity;
  /** @type {{time: number, state: State} | undefined} */
  #asked;

  #keepsAll;
  latest = NOTHING;
  chronicle = new TimeSpans();

  /** A live journal forgets old events and earlier labs; that of a replay keeps all. */
  constructor({ keepsAll = false } = {}) {
    this.#keepsAll = keepsAll;
  }

  /**
   * @param {Seen[]} events
   * @param {number} now of the server, as it sent them
   */
  add(events, now) {
    for (const event of events) this.#append({ ...event, at: Math.max(event.at, this.#end) });
    if (this.#keepsAll) return;
    while (this.#chunks.length > MAX_CHUNKS || this.#opening(1) < now - KEPT_MILLIS) {
      this.#chunks.shift();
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
      const chunk = this.#chunks.findLast(({ events }) => events[0].at <= time);
      const state = chunk?.events.filter(({ at }) => at <= time).reduce(fold, chunk.before);
      this.#asked = { time, state: state ?? this.#chunks[0].before };
    }
    return this.#asked.state;
  }

  /**
   * @param {number} from
   * @param {number} to
   */
  between(from, to) {
    return this.#chunks
      .filter(({ events }) => events[0].at <= to && events[events.length - 1].at >= from)
      .flatMap(({ events }) => events.filter(({ at }) => at >= from && at <= to));
  }

  /** @param {number} chunk */
  #opening(chunk) {
    return this.#chunks[chunk]?.events[0].at ?? Infinity;
  }

  /** @param {Seen} event */
  #append(event) {
    const isNewLab = event.type === "lab" && event.nodes.length > 0
      && this.latest.lab?.nodes.length === 0;
    if (isNewLab && !this.#keepsAll) {
      this.#chunks = [];
      this.#asked = undefined;
      this.chronicle = new TimeSpans();
    }
    const open = this.#chunks.at(-1);
    if (open && open.events.length < CHUNK_EVENTS) open.events.push(event);
    else this.#chunks.push({ before: this.latest, events: [event] });
    this.#end = event.at;
    this.latest = fold(this.latest, event);
    this.chronicle.note(event, this.latest);
  }
}
