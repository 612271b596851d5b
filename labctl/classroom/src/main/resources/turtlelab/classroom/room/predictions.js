// @ts-check
// The tally of the class's predictions. It can be projected before its answer is revealed.

import { byId, element } from "../web/text.js";

/**
 * @typedef {{text: string, seats: number, right: boolean}} Answer
 * @typedef {{lesson: string, step: number, ask: string, answers: Answer[]}} Tally
 */

/** @type {Set<string>} by title */
const revealed = new Set();
let projected = "";
let shown = "";

/** @param {Tally[]} tallies */
export function showPredictions(tallies) {
  const json = JSON.stringify([tallies, [...revealed], projected]);
  if (json === shown) return;
  shown = json;
  const focused = document.activeElement?.getAttribute("aria-label");
  byId("predictions").hidden = tallies.length === 0;
  const redraw = () => showPredictions(tallies);
  byId("tallies").replaceChildren(...tallies.map((it) => tally(it, redraw)));
  [...byId("tallies").querySelectorAll("button")].find((it) => it.ariaLabel === focused)?.focus();
}

/**
 * @param {Tally} tally
 * @param {() => void} redraw
 */
function tally({ lesson, step, ask, answers }, redraw) {
  const title = `${lesson}, step ${step}`;
  const max = answers.reduce((sum, { seats }) => sum + seats, 0);
  const lines = answers.map(({ text, seats, right }) => {
    const isMarked = right && revealed.has(title);
    return element("p", { class: isMarked ? "right" : "" },
      element("progress", { value: seats, max, "aria-hidden": "true" }),
      ` ${seats} × ${text}${isMarked ? " (correct)" : ""}`);
  });
  /** @type {(label: string, isOn: boolean, act: () => unknown) => HTMLElement} */
  const toggle = (label, isOn, act) => {
    const state = { "aria-pressed": String(isOn), "aria-label": `${label}: ${title}` };
    const made = element("button", { type: "button", ...state }, label);
    made.onclick = () => {
      act();
      redraw();
    };
    return made;
  };
  return element("div", { class: projected === title ? "projected-tally" : "" },
    element("h3", {}, title), element("p", { class: "soft" }, ask), ...lines,
    toggle("Project", projected === title, () => (projected = projected ? "" : title)),
    toggle("Reveal", revealed.has(title), () => revealed.delete(title) || revealed.add(title)));
}
