// @ts-check
// The input from which each part of the page draws itself.

/**
 * What the user has picked.
 * @typedef {object} Choice
 * @property {string} turtle
 * @property {import("./panel/action-preview.js").Preview} [preview] the action being previewed
 */

/**
 * @typedef {object} Scene
 * @property {import("./model/journal.js").Journal} journal
 * @property {number} now by the server's clock; 0 before the first frame
 * @property {number} time the moment that is shown
 * @property {boolean} live whether that is the present
 * @property {import("./model/state.js").State} state at that moment
 * @property {Choice} choice
 * @property {boolean} isStage whether Raft is shown message by message
 * @property {boolean} isCompact whether the cluster has little height, beside the stage or the command box
 */

export {};
