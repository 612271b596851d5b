// @ts-check
// The event stream, with reconnection. It uses fetch because EventSource sends no token and gives
// up for good after one response that is not a stream.

/** @import { Seen } from "./model/events.js" */
/** @import { Frame } from "./model/frames.js" */
import { read, Refusal } from "../web/server.js";
import { Frames } from "./model/frames.js";
import { Journal } from "./model/journal.js";
import { ServerClock } from "./model/server-clock.js";

const IDLE_TIMEOUT = 3000;
const PAUSES = [500, 1000, 2000, 4000];
const MAX_PAUSE = 5000;

/** Resolves once the tab is visible. */
async function untilShown() {
  while (document.hidden) {
    await new Promise((resolve) => document.addEventListener("visibilitychange", resolve, { once: true }));
  }
}

export class Stream {
  journal = new Journal();
  /**
   * When the connection was lost, and the server's error message, if any.
   * @type {{since: number, why: string} | undefined}
   */
  lost;
  #clock = new ServerClock();
  #lastId = "";
  #heard = 0;
  #failures = 0;
  /** Whether the connection was closed because the tab is hidden. */
  #isSuspended = false;

  /** The server's time; frozen while disconnected. */
  now() {
    return this.lost ? this.#heard : this.#clock.now(performance.now());
  }

  late() {
    return this.#clock.late(performance.now());
  }

  /** Never ends. A hidden tab has no connection, and resumes after its last event when it is shown. */
  async follow() {
    for (;;) {
      await untilShown();
      const why = await this.#listen().then(
        () => "",
        (failure) => (failure instanceof Refusal ? failure.message : ""),
      );
      if (this.#isSuspended) continue;
      this.lost = { since: this.#heard, why };
      const pause = PAUSES[this.#failures++] ?? MAX_PAUSE;
      await new Promise((resolve) => setTimeout(resolve, pause));
    }
  }

  async #listen() {
    const line = new AbortController();
    this.#isSuspended = false;
    const suspend = () => {
      this.#isSuspended = true;
      line.abort();
    };
    document.addEventListener("visibilitychange", suspend, { signal: line.signal });
    let watchdog = setTimeout(() => line.abort(), IDLE_TIMEOUT);
    try {
      const headers = this.#lastId ? { "Last-Event-ID": this.#lastId } : undefined;
      const { body } = await read("/events", { headers, signal: line.signal });
      const text = body?.pipeThrough(new TextDecoderStream()).getReader();
      const frames = new Frames();
      for (let piece, fresh = true; (piece = (await text?.read())?.value) !== undefined; ) {
        clearTimeout(watchdog);
        for (const frame of frames.take(piece)) {
          this.#take(frame, fresh);
          fresh = false;
        }
        watchdog = setTimeout(() => line.abort(), IDLE_TIMEOUT);
      }
    } finally {
      clearTimeout(watchdog);
      line.abort();
    }
  }

  /**
   * @param {Frame} frame
   * @param {boolean} fresh whether it is the first on its connection, and so has old events
   */
  #take({ id, event, data }, fresh) {
    /** @type {{now: number, events?: Seen[]}} */
    const { now, events = [] } = JSON.parse(data);
    if (event === "whole") this.journal = new Journal();
    if (fresh) this.#clock = new ServerClock();
    const oldest = fresh || event === "whole" ? now : (events[0]?.at ?? now);
    this.#clock.hear(now, oldest, performance.now());
    this.journal.add(events, now);
    this.#lastId = id;
    this.#heard = now;
    this.#failures = 0;
    this.lost = undefined;
  }
}
