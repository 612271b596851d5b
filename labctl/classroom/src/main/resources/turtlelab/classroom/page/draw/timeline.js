// @ts-check
// The timeline: leaders, then faults and outages, event markers, and a draggable cursor.

/** @import { Span } from "../model/time-spans.js" */
/** @import { Moment } from "../model/events.js" */
/** @import { Playhead } from "../model/playhead.js" */
/** @import { Scene } from "../scene.js" */
import { byId, element, write } from "../../web/text.js";
import { KEPT_MILLIS } from "../model/journal.js";
import { changes, clockTime, set, tint } from "./primitives.js";

const NEAR = 60_000;
const NARROWEST = 20_000;
const MIN_LANES = 2;
const MAX_LANES = 6;
/** On a short screen the timeline leaves the height to the cluster. */
const SHORT_SCREEN = matchMedia("(max-height: 820px)");
/** A shorter span gets no extra lane, which would shift the layout. */
const BRIEF = 3000;
/** @type {Record<string, string>} */
const SIGNS = { election: "★", node: "•", fault: "✕", members: "±", client: "!", clock: "◔" };

export class Timeline {
  #track = byId("track");
  #slider = /** @type {HTMLInputElement} */ (byId("slider"));
  #changed = changes();
  #reach = NEAR;
  #from = 0;
  #to = 0;
  #time = 0;

  /** @param {Playhead} playhead */
  constructor(playhead) {
    const point = (/** @type {PointerEvent} */ { clientX }) => {
      const { left, width } = this.#track.getBoundingClientRect();
      playhead.standAt(this.#from + ((clientX - left) / width) * (this.#to - this.#from));
    };
    this.#track.onpointerdown = (event) => {
      this.#track.setPointerCapture(event.pointerId);
      point(event);
    };
    this.#track.onpointermove = (event) =>
      this.#track.hasPointerCapture(event.pointerId) && point(event);
    this.#track.addEventListener("wheel", (event) => {
      event.preventDefault();
      playhead.standAt(this.#time + ((event.deltaX || event.deltaY) * this.#reach) / 3000);
    }, { passive: false });
    this.#slider.oninput = () => playhead.standAt(this.#slider.valueAsNumber);
    byId("zoom").onclick = () => (this.#reach = this.#reach === NEAR ? KEPT_MILLIS : NEAR);
  }

  /** @param {Scene} scene */
  draw(scene) {
    const { journal, time, now, state, live } = scene;
    if (now === 0 || !this.#changed(journal, this.#reach, live, tenths(now), live || time)) return;
    this.#time = time;
    this.#pan(scene);
    const { spans, moments } = journal.chronicle;
    const within = spans.filter(({ from, to }) => to > this.#from && from < this.#to);
    const marks = moments.filter(({ at }) => at >= this.#from && at <= this.#to);
    byId("bands").replaceChildren(...this.#bands(within, now), ...this.#marks(marks));
    byId("needle").style.left = this.#percent(time - this.#from);
    set(byId("needle"), { "data-time": live ? "live" : time });
    write(byId("since"), clockTime(this.#from));
    write(byId("until"), clockTime(this.#to));
    set(byId("zoom"), { "aria-pressed": this.#reach !== NEAR });
    if (live && document.activeElement === this.#slider) return; // or it is read aloud for ever
    set(this.#slider, { min: Math.floor(journal.begin), max: Math.ceil(now) });
    set(this.#slider, { "aria-valuetext": `${clockTime(time)}: ${state.caption}` });
    this.#slider.valueAsNumber = time;
  }

  /**
   * Follows the present; in the past it moves only to keep the needle in sight.
   * @param {Scene} scene
   */
  #pan({ journal, time, now, live }) {
    const fitting = Math.min(this.#reach, Math.max(NARROWEST, now - journal.begin));
    const shown = this.#to - this.#from;
    const width = live || shown > this.#reach || this.#reach !== NEAR ? fitting : shown;
    const from = live ? now - width : Math.min(time, Math.max(this.#from, time - width));
    this.#from = Math.max(journal.begin, Math.min(from, now - width));
    this.#to = this.#from + width;
  }

  /**
   * @param {Span[]} spans
   * @param {number} now
   */
  #bands(spans, now) {
    const places = lanes(spans, now);
    this.#track.style.setProperty("--lanes", String(Math.max(MIN_LANES, ...places)));
    return spans.map(({ kind, text, term, from, to }, i) => {
      const label = element("span", {}, text);
      const band = element("div", { class: `band ${kind}`, title: text }, label);
      band.style.setProperty("--lane", String(places[i]));
      const [start, end] = [Math.max(from, this.#from), Math.min(to, this.#to, now)];
      band.style.left = this.#percent(start - this.#from);
      band.style.width = this.#percent(Math.max(0, end - start));
      return tint(band, term);
    });
  }

  /** @param {(Moment & {at: number})[]} moments */
  #marks(moments) {
    return moments.map(({ at, topic, text }) => {
      const title = `${clockTime(at)} ${text}`;
      const mark = element("div", { class: `mark ${topic}`, title }, SIGNS[topic] ?? "·");
      mark.style.left = this.#percent(at - this.#from);
      return mark;
    });
  }

  /** @param {number} millis */
  #percent(millis) {
    return `${((100 * millis) / (this.#to - this.#from)).toFixed(2)}%`;
  }
}

/**
 * Assigns each span a lane: 0 for the leader, else the first that is free.
 * @param {Span[]} spans
 * @param {number} now
 */
function lanes(spans, now) {
  const busyUntil = Array(SHORT_SCREEN.matches ? MIN_LANES + 1 : MAX_LANES).fill(-Infinity);
  return spans.map(({ kind, from, to }) => {
    if (kind === "reign" || kind === "gap") return 0;
    const open = busyUntil.slice(0, Math.min(to, now) - from < BRIEF ? MIN_LANES : MAX_LANES);
    const lane = open.indexOf(open.find((end) => end <= from) ?? Math.min(...open));
    busyUntil[lane] = Math.max(to, busyUntil[lane]);
    return lane + 1;
  });
}

/** @param {number} time */
function tenths(time) {
  return Math.floor(time / 100);
}
