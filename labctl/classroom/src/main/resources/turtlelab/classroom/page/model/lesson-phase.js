// @ts-check
// What the page holds back during a lesson.

/** @import { State } from "./state.js" */

/**
 * Whether the step's prediction is still to be made, so that no summary may answer it.
 * @param {State} state
 */
export function isPredicting({ lesson, incident }) {
  const prediction = incident ? undefined : lesson?.prediction;
  return prediction !== undefined && prediction.chosen === undefined && prediction.right === undefined;
}

/**
 * The headline, unless it could give a prediction away.
 * @param {State} state
 */
export function findCaption(state) {
  return isPredicting(state) ? "Read the step, and make your prediction." : state.caption;
}
