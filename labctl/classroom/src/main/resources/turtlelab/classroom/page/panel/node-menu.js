// @ts-check
// The menu with a turtle's actions, which opens at that turtle.

import { byId } from "../../web/text.js";

const GAP = 6;

export class NodeMenu {
  #root = byId("deeds");

  /** @type {Element | null} The turtle that was just pressed. Its menu opens once it has that turtle's actions. */
  #pressed = null;

  constructor() {
    byId("pond").addEventListener("click", ({ target }) => {
      this.#pressed = target instanceof Element ? target.closest(".turtle") : null;
    }, { capture: true });
  }

  draw() {
    const turtle = this.#pressed?.querySelector(".halo")?.getBoundingClientRect();
    this.#pressed = null;
    const first = turtle && this.#root.querySelector("[data-tool]:not(.unneeded, [hidden])");
    if (!turtle || !(first instanceof HTMLElement)) return;
    this.#root.togglePopover(true);
    const { offsetWidth, offsetHeight, style } = this.#root;
    const left = turtle.left + (turtle.width - offsetWidth) / 2;
    const fitsBelow = turtle.bottom + offsetHeight < byId("hands").getBoundingClientRect().top;
    style.left = `${Math.max(GAP, Math.min(left, innerWidth - offsetWidth - GAP))}px`;
    style.top = `${fitsBelow || turtle.top < offsetHeight ? turtle.bottom : turtle.top - offsetHeight}px`;
    first.focus();
  }

  close() {
    this.#root.togglePopover(false);
  }
}
