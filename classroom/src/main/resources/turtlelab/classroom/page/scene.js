// @ts-check
// All that a part of the page is given to draw itself from.

/**
 * What the user has picked.
 * @typedef {object} Choice
 * @property {string} turtle
 * @property {number} [message] one that is held
 * @property {import("./panel/proposal.js").Trial} [trial] a deed that is thought about
 */

/**
 * @typedef {object} Scene
 * @property {import("./model/journal.js").Journal} journal
 * @property {number} now by the server's clock; 0 before its first word
 * @property {number} time the moment that is shown
 * @property {boolean} live whether that is the present
 * @property {import("./model/state.js").State} state at that moment
 * @property {Choice} choice
 */

export {};
