// @ts-check
// Light or dark, and the big screen. The tab remembers both.

import { byId } from "../../web/text.js";

export function setUpAppearance() {
  offer("dark", matchMedia("(prefers-color-scheme: dark)").matches, (on) => {
    document.documentElement.dataset.theme = on ? "dark" : "light";
  });
  offer("big", false, (on) => document.body.classList.toggle("big", on));
  byId("help").onclick = () => /** @type {HTMLDialogElement} */ (byId("legend")).showModal();
  byId("legend-close").onclick = () => /** @type {HTMLDialogElement} */ (byId("legend")).close();
}

/**
 * @param {string} id of its button
 * @param {boolean} usual
 * @param {(on: boolean) => void} apply
 */
function offer(id, usual, apply) {
  const show = (/** @type {boolean} */ on) => {
    byId(id).setAttribute("aria-pressed", String(on));
    apply(on);
  };
  show((sessionStorage.getItem(id) ?? String(usual)) === "true");
  byId(id).onclick = () => {
    const on = byId(id).getAttribute("aria-pressed") !== "true";
    sessionStorage.setItem(id, String(on));
    show(on);
  };
}
