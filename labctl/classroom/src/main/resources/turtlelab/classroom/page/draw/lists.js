// @ts-check
// The latest keys, the locks and leases, what the watch has seen, and what has happened.

/** @import { Key, Lease, Leases, Moment, Unlisted } from "../model/events.js" */
/** @import { Scene } from "../scene.js" */
/** @import { Playhead } from "../model/playhead.js" */
import { byId, element } from "../../web/text.js";
import { changes, clockTime } from "./primitives.js";

const KEYS_SHOWN = 4;
const MOMENTS_SHOWN = 30;

export class Lists {
  #keysChanged = changes();
  #leasesChanged = changes();
  #momentsChanged = changes();
  #playhead;

  /** @param {Playhead} playhead */
  constructor(playhead) {
    this.#playhead = playhead;
  }

  /** @param {Scene} scene */
  draw({ state, journal, time }) {
    if (this.#keysChanged(state.changes)) {
      fill("keys", latestKeys(state.changes).slice(0, KEYS_SHOWN).map(key), "none seen yet");
      fill("watch", state.changes.slice(0, KEYS_SHOWN).map(change), "no change yet");
    }
    if (this.#leasesChanged(state.leases)) drawLeases(state.leases);
    const { moments } = journal.chronicle;
    const last = moments.findLastIndex(({ at }) => at <= time);
    if (this.#momentsChanged(moments[last])) {
      const shown = moments.slice(0, last + 1).slice(-MOMENTS_SHOWN).reverse();
      fill("moments", shown.map((moment) => this.#moment(moment)), "nothing yet");
    }
  }

  /** @param {Moment & {at: number}} moment */
  #moment({ at, topic, text }) {
    const line = element("li", { class: topic }, element("time", {}, clockTime(at)), " ", text);
    line.onclick = () => this.#playhead.standAt(at);
    return line;
  }
}

/**
 * @param {string} id
 * @param {HTMLElement[]} lines
 * @param {string} otherwise
 */
function fill(id, lines, otherwise) {
  const none = element("li", { class: "soft" }, otherwise);
  byId(id).replaceChildren(...(lines.length > 0 ? lines : [none]));
}

/**
 * Changes that were not listed may have hit any key, so older values are not known.
 * @param {(Key | Unlisted)[]} all the latest first
 */
function latestKeys(all) {
  /** @type {Map<string, Key>} */
  const latest = new Map();
  for (const event of all) {
    if (event.type === "unlisted" && latest.size > 0) break;
    if (event.type === "key" && !latest.has(event.key)) latest.set(event.key, event);
  }
  return [...latest.values()].filter(({ value }) => value !== undefined);
}

/** @param {Key} event */
function key({ key, value = "", leased }) {
  const rest = leased ? `${value} (leased)` : value;
  return element("li", { title: `${key} = ${rest}` }, element("bdi", {}, key), " ", soft(rest));
}

/** @param {Key | Unlisted} event */
function change(event) {
  if (event.type === "unlisted") return element("li", { class: "soft" }, `and ${event.keys} more`);
  const what = `${event.value === undefined ? "delete" : "put"} ${event.key}`;
  const title = `revision ${event.revision}: ${what} ${event.value ?? ""}`;
  return element("li", { title }, soft(String(event.revision)), " ", element("bdi", {}, what));
}

/** @param {string} text */
function soft(text) {
  return element("bdi", { class: "soft" }, text);
}

/** @param {Leases | undefined} event */
function drawLeases(event) {
  const { leases = [], locks = [] } = event ?? {};
  byId("leasing").hidden = leases.length === 0;
  byId("watching").hidden = leases.length > 0;
  const lines = locks.flatMap(({ name, queue }) => queue.map((id, place) =>
    lease(`${name}: ${place === 0 ? "holder" : `waiter ${place}`}`, id, leases.find((it) => it.id === id))));
  const others = leases.filter(({ id }) => !locks.some(({ queue }) => queue.includes(id)));
  byId("leases").replaceChildren(...lines, ...others.map((it) => lease(it.keys.join(", ") || "no keys", it.id, it)));
}

/**
 * @param {string} label
 * @param {string} id
 * @param {Lease | undefined} state
 */
function lease(label, id, state) {
  const line = element("li", { title: `${label}, lease ${id}` },
    element("bdi", {}, label), soft(`…${id.slice(-4)}`), element("strong", {}, state ? `${state.left} s` : ""));
  line.style.setProperty("--left", String(state ? state.left / state.granted : 0));
  return line;
}
