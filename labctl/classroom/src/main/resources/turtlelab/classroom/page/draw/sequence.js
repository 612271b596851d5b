// @ts-check
// The sequence diagram: a lifeline for each node, and an arrow for each message. Held ones last.

/** @import { Message } from "../model/events.js" */
/** @import { State } from "../model/state.js" */
/** @import { Scene } from "../scene.js" */

import { byId, element } from "../../web/text.js";
import { entryName } from "./logs.js";
import { displayName, tellFields } from "./messages.js";
import { changes, classes, shorten, tint } from "./primitives.js";

const MAX_HELD = 30;
const MAX_NAMED = 2;

export class Sequence {
  #list = byId("arrows");
  #changed = changes();
  #controls;

  /** @type {Map<string, HTMLElement>} Rows are kept, so that a click or the focus is not lost. */
  #rows = new Map();

  /** @param {(message: Message) => HTMLElement[]} [controls] the buttons of a held message */
  constructor(controls = () => []) {
    this.#controls = controls;
    new ResizeObserver(() => this.#scroll()).observe(this.#list);
  }

  /** @param {Scene} scene */
  draw({ state, isStage }) {
    const { lab, sent, held, logs } = state;
    if (!this.#changed(lab, sent, held, logs, isStage) || !isStage) return;
    const names = lab?.nodes ?? [];
    byId("sequence").style.setProperty("--lanes", String(Math.max(1, names.length)));
    const short = (/** @type {string} */ it) => (names.length > 4 ? it.replace("turtle", "t") : it);
    byId("lanes").replaceChildren(...names.map((name) => element("strong", {}, short(name))));
    const before = this.#rows;
    this.#rows = new Map([...sent, ...held.slice(0, MAX_HELD)].map((message) => {
      const text = label(message, state);
      const key = [message.number, message.fate, text, ...names].join();
      return [key, before.get(key) ?? this.#row(message, text, names)];
    }));
    if ([...before.keys()].join() !== [...this.#rows.keys()].join()) this.#replaceRows();
  }

  #replaceRows() {
    const hadFocus = this.#list.contains(document.activeElement);
    this.#list.replaceChildren(...this.#rows.values());
    const oldest = this.#list.querySelector(".held");
    if (hadFocus) (oldest?.querySelector("button") ?? this.#list).focus({ preventScroll: true });
    this.#scroll();
  }

  /** To the end, unless the oldest held message would leave the top. */
  #scroll() {
    const oldest = this.#list.querySelector(".held");
    const end = this.#list.scrollHeight;
    this.#list.scrollTop = oldest instanceof HTMLElement ? oldest.offsetTop : end;
  }

  /**
   * @param {Message} message
   * @param {string} text
   * @param {string[]} names
   */
  #row(message, text, names) {
    const { number, kind, fate, fields = {} } = message;
    const [from, to] = [message.from, message.to].map((it) =>
      (names.indexOf(it) + 0.5) / names.length);
    const made = element("li", {
      class: classes(fate === "lost" ? "dropped" : fate, to < from && "leftward",
        kind.endsWith("refused") && "refused"),
      "data-number": number,
      title: tellFields(message),
    },
    element("span", { class: "spoken" }, `${STATES[fate]}: ${tellFields(message)}`),
    element("bdi", { class: "name", "aria-hidden": "true" }, fate === "lost" ? `${text} ✕` : text),
    element("i", { class: "arrow" }));
    made.style.setProperty("--start", String(Math.min(from, to)));
    made.style.setProperty("--end", String(Math.max(from, to)));
    if (fate === "held") {
      const all = Object.entries(fields).map(([name, value]) => `${name}=${value}`).join(" ");
      made.append(element("div", { class: "details" },
        element("small", { "aria-hidden": "true" }, all), ...this.#controls(message)));
    }
    return tint(made, message.term);
  }
}

const STATES = { held: "Held", passed: "Delivered", lost: "Dropped" };

/**
 * The RPC's name and term. An append names its entries while its sender still has them.
 * @param {Message} message
 * @param {State} state
 */
function label({ kind, from, term, index, entries }, { logs, overwritten }) {
  const known = [...(overwritten.get(from) ?? []), ...(logs.get(from)?.entries ?? [])];
  const carried = Array.from({ length: Math.min(entries, MAX_NAMED) }, (_, i) => {
    const at = index - entries + 1 + i;
    const entry = known.findLast((it) => it.index === at && it.term <= term);
    return entry ? `${at} ${shorten(entryName(entry), 10)}` : String(at);
  });
  const load = entries > 0 ? ` [${carried.join(", ")}${entries > MAX_NAMED ? ", …" : ""}]` : "";
  return `${kind === "commit" ? `commit ${index}` : displayName(kind)}${load}, term ${term}`;
}
