// @ts-check
// The tally of the class's predictions.

import { byId, element } from "../web/text.js";

/**
 * @typedef {{text: string, seats: number, right: boolean}} Answer
 * @typedef {{lesson: string, step: number, ask: string, answers: Answer[]}} Tally
 */

let shown = "";

/** @param {Tally[]} tallies */
export function showPredictions(tallies) {
  const json = JSON.stringify(tallies);
  if (json === shown) return;
  shown = json;
  byId("predictions").hidden = tallies.length === 0;
  byId("tallies").replaceChildren(...tallies.map(tally));
}

/** @param {Tally} tally */
function tally({ lesson, step, ask, answers }) {
  const max = answers.reduce((sum, { seats }) => sum + seats, 0);
  const lines = answers.map(({ text, seats, right }) =>
    element("p", { class: right ? "right" : "" },
      element("progress", { value: seats, max, "aria-hidden": "true" }),
      ` ${seats} × ${text}${right ? " (correct)" : ""}`));
  const title = element("h3", {}, `${lesson}, step ${step}`);
  return element("div", {}, title, element("p", { class: "soft" }, ask), ...lines);
}
