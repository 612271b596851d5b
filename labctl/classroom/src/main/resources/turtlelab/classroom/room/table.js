// @ts-check
// The seats. Rows are changed in place, so that focus and a screen reader keep their place.

import { element, visible, write } from "../web/text.js";
import { length, who } from "./seat-format.js";

/** @typedef {import("./seat-format.js").Seat} Seat */
/** @typedef {Record<keyof typeof LABELS, (seat: Seat) => void>} Actions */

const LABELS = {
  view: "View",
  say: "Message",
  reset: "Reset",
  dismiss: "Dismiss",
  lower: "Lower hand",
};

/** A line for the seat, and one each for its failing check and its raised hand. */
class Row {
  name = element("td", { class: "free name" });
  hand = element("span", { class: "hand" });
  question = element("q");
  state = element("span", { class: "state" });
  remark = element("small");
  lesson = element("td", { class: "lesson" });
  step = element("td");
  incident = element("td", { class: "free" });
  check = element("td", { colspan: 9, class: "free soft check" });
  failing = element("tr", {}, element("td"), this.check);
  numbers = ["number", "number count", "number count"].map((style) => element("td", { class: style }));

  /**
   * @param {Seat} seat
   * @param {Actions} actions
   */
  constructor(seat, actions) {
    this.seat = seat;
    this.buttons = Object.entries(LABELS).map(([action, label]) => {
      const button = element("button", { type: "button", value: action }, label);
      button.onclick = () => actions[/** @type {keyof Actions} */ (action)](this.seat);
      return button;
    });
    this.asking = element(
      "tr",
      {},
      element("td"),
      element("td", { colspan: 8, class: "free" }, this.hand, " ", this.question),
      element("td", { class: "actions" }, ...this.buttons.slice(-1)),
    );
    const line = element(
      "tr",
      {},
      element("th", { scope: "row", class: "number" }, String(seat.seat)),
      this.name,
      element("td", { class: "free" }, this.state, " ", this.remark),
      this.lesson,
      this.step,
      ...this.numbers,
      this.incident,
      element("td", { class: "actions" }, ...this.buttons.slice(0, -1)),
    );
    this.node = element("tbody", {}, line, this.failing, this.asking);
  }

  /** @param {Seat} seat */
  show(seat) {
    this.seat = seat;
    this.node.dataset.state = seat.state;
    this.node.classList.toggle("raised", seat.hand);
    const { labSeat, failingCheck, incidents } = seat.details;
    const lab = labSeat && labSeat !== seat.seat ? ` (LAB_SEAT=${labSeat})` : "";
    write(this.name, (seat.name || "no name") + lab);
    this.failing.hidden = !failingCheck;
    write(this.check, `Not yet: ${failingCheck}`);
    this.node.title = visible(`Attempts: ${seat.attempts}, hints: ${seat.hints}. ${failingCheck}`);
    const [it] = incidents;
    const score = it ? `${it.name}: ${it.state}, ${it.points} points, ${it.minutes} min` : "";
    write(this.incident, score);
    this.name.classList.toggle("soft", !seat.name);
    this.asking.hidden = !seat.hand;
    write(this.hand, `Hand up for ${length(seat.handSeconds)}`);
    write(this.question, seat.question);
    this.question.hidden = !seat.question;
    write(this.state, seat.state);
    write(this.remark, seat.remark);
    write(this.lesson, seat.lesson);
    write(this.step, seat.steps ? `${seat.step} of ${seat.steps}` : `${seat.step || ""}`);
    [length(seat.seconds), seat.attempts, seat.hints].forEach((value, i) =>
      write(this.numbers[i], seat.lesson ? String(value) : ""),
    );
    this.offer(seat);
  }

  /** @param {Seat} seat */
  offer(seat) {
    for (const button of this.buttons) {
      button.hidden = seat.state === "left" || (button.value === "view" && !seat.details.view);
      button.disabled = button.value === "reset" && (!seat.lesson || seat.state === "away");
      button.setAttribute("aria-label", `${button.textContent}: ${who(seat)}`);
    }
  }
}

export class Table {
  /** @type {Map<number, Row>} */
  rows = new Map();

  /**
   * @param {HTMLTableElement} table
   * @param {Actions} actions
   */
  constructor(table, actions) {
    this.table = table;
    this.actions = actions;
  }

  /** @param {Seat[]} seats in the order to show */
  show(seats) {
    const before = this.rows;
    this.rows = new Map();
    for (const seat of seats) {
      const row = before.get(seat.seat) ?? new Row(seat, this.actions);
      row.show(seat);
      this.rows.set(seat.seat, row);
    }
    this.arrange([...this.rows.values()].map((row) => row.node));
  }

  /** @param {HTMLElement[]} wanted */
  arrange(wanted) {
    const shown = [...this.table.tBodies];
    if (shown.length === wanted.length && wanted.every((row, i) => shown[i] === row)) return;
    // No row moves away under a pointer that is about to press one of its buttons.
    if (matchMedia("(hover)").matches && this.table.querySelector("button:hover")) return;
    const focused = document.activeElement;
    shown.forEach((row) => row.remove());
    this.table.append(...wanted);
    if (focused instanceof HTMLElement) focused.focus({ preventScroll: true });
  }
}
