// @ts-check
// What only a hosted seat has: the participant's name, the raised hand, and the welcome with the agenda.

/** @import { CourseItem } from "../model/events.js" */
/** @import { Scene } from "../scene.js" */

import { IS_HOSTED, post } from "../../web/server.js";
import { byId, element, write } from "../../web/text.js";
import { changes } from "../draw/primitives.js";

/**
 * @typedef {{time: string, kind: string, name: string, title?: string, command: string,
 *   current: boolean}} AgendaItem
 * @typedef {{seat: number, name: string, handRaised: boolean, agenda: AgendaItem[]}} Overview
 */

/** The page asks again only while the room is silent, or a hand is up that the trainer may lower. */
const REFRESH_PAUSE = 5000;
const FIRST_LESSON = { time: "", kind: "lesson", name: "first-cluster", command: "lesson start first-cluster" };

export class SeatPanel {
  /** @type {Overview} */
  #overview = { seat: 0, name: "", handRaised: false, agenda: [] };
  #noticeChanged = changes();
  #changed = changes();
  #timer = 0;
  #start;

  /** @param {(command: string) => void} start starts a lesson or an incident */
  constructor(start) {
    this.#start = start;
    document.body.classList.toggle("hosted", IS_HOSTED);
    byId("hand").onclick = async () => {
      const verb = this.#overview.handRaised ? "lower_hand" : "raise_hand";
      const outcome = await post("/do", { verb, words: [] }).catch(() => undefined);
      write(byId("queue"), outcome?.ending === "done" ? "" : "The room does not respond. Call the trainer.");
      await this.#refresh();
    };
  }

  /** @param {Scene} scene */
  draw({ journal: { latest } }) {
    if (!IS_HOSTED) return;
    const { lab, lesson, incident, course } = latest;
    if (this.#noticeChanged(lesson?.notice ?? "")) void this.#refresh();
    document.body.classList.toggle("welcoming", !lab?.nodes.length && !lesson?.name && !incident);
    if (!this.#changed(this.#overview, course)) return;
    const { seat, name, handRaised } = this.#overview;
    const who = seat ? `${name}, seat ${seat}` : "";
    write(byId("who"), who);
    document.title = who ? `${who} · Turtle Lab` : "Turtle Lab";
    write(byId("welcome-title"), name ? `Welcome, ${name}` : "Welcome");
    write(byId("hand"), handRaised ? "Lower hand" : "Raise hand");
    byId("hand").classList.toggle("main", handRaised);
    byId("hand").hidden = !seat;
    this.#drawAgenda(course?.lessons ?? [], course?.finished ?? []);
  }

  /**
   * @param {CourseItem[]} lessons
   * @param {string[]} finished
   */
  #drawAgenda(lessons, finished) {
    const { agenda } = this.#overview;
    const open = agenda.filter(({ command, name }) => command && !finished.includes(name));
    const next = open.find(({ current }) => current) ?? open.at(0) ?? FIRST_LESSON;
    byId("agenda").replaceChildren(...agenda.map((item) => {
      const title = titleOf(item, lessons) + (finished.includes(item.name) ? " ✓" : "");
      return element("li", item === next ? { "aria-current": "step" } : {}, element("span", {}, item.time), title);
    }));
    write(byId("welcome-start"), `Start: ${titleOf(next, lessons)}`);
    byId("welcome-start").onclick = () => this.#start(next.command);
  }

  async #refresh() {
    /** @type {Overview | undefined} */
    const overview = await post("/overview", {}).catch(() => undefined);
    if (overview?.seat) this.#overview = overview;
    clearTimeout(this.#timer);
    if (!overview?.seat || overview.handRaised) this.#timer = setTimeout(() => this.#refresh(), REFRESH_PAUSE);
  }
}

/**
 * @param {{kind: string, name: string, title?: string}} item
 * @param {CourseItem[]} lessons
 */
function titleOf({ kind, name, title }, lessons) {
  if (kind === "talk") return `Talk: ${name}`;
  if (kind === "break") return `Break, ${name}`;
  return kind === "incident" ? "An incident" : title || (lessons.find((it) => it.name === name)?.title ?? name);
}
