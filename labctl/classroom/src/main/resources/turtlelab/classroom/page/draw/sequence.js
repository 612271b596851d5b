// @ts-check
// The sequence diagram: a lifeline for the client and each node, and an arrow for each message. Held ones last.

/** @import { Call, Message, Move } from "../model/events.js" */
/** @import { State } from "../model/state.js" */
/** @import { Scene } from "../scene.js" */

import { byId, element } from "../../web/text.js";
import { findNextMove, findReasons, isWaiting } from "../model/exchanges.js";
import { entryName } from "./logs.js";
import { displayName, tellFields } from "./messages.js";
import { changes, classes, shorten, tint } from "./primitives.js";

const CLIENT = "client";
const MAX_HELD = 30;
const MAX_NAMED = 2;

export class Sequence {
  #list = byId("arrows");
  #changed = changes();
  #controls;
  #undo;

  /** @type {Map<string, HTMLElement>} Rows are kept, so that a click or the focus is not lost. */
  #rows = new Map();

  /**
   * @param {(message: Message) => HTMLElement[]} [controls] the buttons of a held message
   * @param {(move: Move) => void} [undo] takes back this move and all later ones
   */
  constructor(controls = () => [], undo = undefined) {
    this.#controls = controls;
    this.#undo = undo;
    new ResizeObserver(() => this.#scroll()).observe(this.#list);
  }

  /** @param {Scene} scene */
  draw({ state, isStage, live }) {
    const { lab, sent, held, logs, rejections } = state;
    const moves = live ? state.lesson?.controls?.guide?.moves : undefined;
    if (!this.#changed(lab, sent, held, logs, rejections, moves, isStage) || !isStage) return;
    const names = [CLIENT, ...(lab?.nodes ?? [])];
    byId("sequence").style.setProperty("--lanes", String(names.length));
    const short = (/** @type {string} */ it) => (names.length > 4 ? it.replace("turtle", "t") : it);
    byId("lanes").replaceChildren(...names.map((name) => element("strong", {}, short(name))));
    const before = this.#rows;
    const reasons = findReasons(state);
    this.#rows = new Map([...sent, ...held.slice(0, MAX_HELD)].map((it) => {
      if (it.type === "call") {
        const text = it.response ?? (isWaiting(it, state) ? `${it.request} (waiting)` : it.request);
        const key = [it.name, it.number, text, ...names].join();
        return [key, before.get(key) ?? createCallRow(it, text, names)];
      }
      const [text, reason] = [label(it, state), reasons.get(it.number)];
      const move = it.fate === "held" ? undefined : moves?.made.find(({ message }) => message === it.number);
      const key = [it.number, it.fate, text, reason, move?.number, ...names].join();
      return [key, before.get(key) ?? this.#createMessageRow(it, text, names, reason, move)];
    }));
    if ([...before.keys()].join() !== [...this.#rows.keys()].join()) this.#replaceRows();
    const next = findNextMove(held, moves?.next ?? []);
    for (const row of this.#rows.values()) {
      const isNext = row.dataset.number === String(next?.number);
      row.classList.toggle("next", isNext);
      row.querySelectorAll(".details button").forEach((it, place) =>
        it.classList.toggle("main", isNext && place === (next?.drop ? 1 : 0)));
    }
  }

  #replaceRows() {
    const hadFocus = this.#list.contains(document.activeElement);
    this.#list.replaceChildren(...this.#rows.values());
    const oldest = this.#list.querySelector(".held");
    if (hadFocus) (oldest?.querySelector("button") ?? this.#list).focus({ preventScroll: true });
    this.#scroll();
  }

  /** To the end, unless the last delivery, with its reason, would leave the top. */
  #scroll() {
    const oldest = this.#list.querySelector(".held");
    const end = this.#list.scrollHeight;
    const top = oldest?.previousElementSibling ?? oldest;
    this.#list.scrollTop = top instanceof HTMLElement ? top.offsetTop : end;
  }

  /**
   * @param {Message} message
   * @param {string} text
   * @param {string[]} names
   * @param {string | undefined} reason why the receiver has refused or ignored it
   * @param {Move | undefined} move that has delivered or dropped it
   */
  #createMessageRow(message, text, names, reason, move) {
    const { number, kind, fate, fields = {} } = message;
    const made = element("li", {
      class: classes(fate === "lost" ? "dropped" : fate, kind.endsWith("refused") && "refused"),
      "data-number": number,
      title: tellFields(message),
    }, element("span", { class: "spoken" }, `${STATES[fate]}: ${tellFields(message)}`));
    appendArrow(made, fate === "lost" ? `${text} ✕` : text, [message.from, message.to], names);
    if (move) {
      const title = `Go back to before: ${move.text}`;
      const back = element("button", { type: "button", class: "undo", title, "aria-label": title });
      back.onclick = () => this.#undo?.(move);
      made.append(back);
    }
    if (reason) made.append(element("p", { class: "reason" }, reason));
    if (fate === "held") {
      const all = Object.entries(fields).map(([name, value]) => `${name}=${value}`).join(" ");
      made.append(element("div", { class: "details" },
        element("small", { "aria-hidden": "true" }, all), ...this.#controls(message)));
    }
    return tint(made, message.term);
  }
}

/**
 * @param {Call} call
 * @param {string} text
 * @param {string[]} names
 */
function createCallRow({ name, response, failed }, text, names) {
  const ends = response === undefined ? [CLIENT, name] : [name, CLIENT];
  const made = element("li", { class: classes("call", failed && "refused") },
    element("span", { class: "spoken" }, `From ${ends.join(" to ")}: ${text}`));
  appendArrow(made, text, ends, names);
  return made;
}

/**
 * @param {HTMLElement} row
 * @param {string} text
 * @param {string[]} ends the sender and the receiver
 * @param {string[]} names of the lanes
 */
function appendArrow(row, text, ends, names) {
  const [from, to] = ends.map((it) => (names.indexOf(it) + 0.5) / names.length);
  row.classList.toggle("leftward", to < from);
  row.style.setProperty("--start", String(Math.min(from, to)));
  row.style.setProperty("--end", String(Math.max(from, to)));
  row.append(element("bdi", { class: "name", "aria-hidden": "true" }, text), element("i", { class: "arrow" }));
}

const STATES = { held: "Held", passed: "Delivered", lost: "Dropped" };

/**
 * The RPC's name and term. An append names its entries while its sender still has them.
 * @param {Message} message
 * @param {State} state
 */
function label({ kind, from, term, index, entries, fields }, { logs, overwritten }) {
  const known = [...(overwritten.get(from) ?? []), ...(logs.get(from)?.entries ?? [])];
  const carried = Array.from({ length: Math.min(entries, MAX_NAMED) }, (_, i) => {
    const at = index - entries + 1 + i;
    const entry = known.findLast((it) => it.index === at && it.term <= term);
    return entry ? `${at} ${shorten(entryName(entry), 10)}` : String(at);
  });
  const load = entries > 0 ? ` [${carried.join(", ")}${entries > MAX_NAMED ? ", …" : ""}]` : "";
  return `${kind === "commit" ? `commit ${index}` : displayName(kind, fields)}${load}, term ${term}`;
}
