// @ts-check
// Drawing helpers.

import { visible } from "../../web/text.js";

const TERM_COLOURS = 6;

/**
 * A new element of SVG.
 * @param {string} tag
 * @param {Record<string, string | number>} attributes
 * @param {...(Node | string)} children
 */
export function shape(tag, attributes = {}, ...children) {
  const made = document.createElementNS("http://www.w3.org/2000/svg", tag);
  set(made, attributes);
  made.append(...children.map((child) => (typeof child === "string" ? visible(child) : child)));
  return made;
}

/**
 * Sets only the attributes that changed.
 * @param {Element} place
 * @param {Record<string, string | number | boolean>} attributes
 */
export function set(place, attributes) {
  for (const [name, value] of Object.entries(attributes)) {
    const text = visible(String(value));
    if (place.getAttribute(name) !== text) place.setAttribute(name, text);
  }
}

/**
 * Gives it the colour of a term, or none.
 * @template {ElementCSSInlineStyle} Place
 * @param {Place} place
 * @param {number | undefined} term
 */
export function tint(place, term) {
  const colour = term === undefined ? "var(--soft)" : `var(--t${term % TERM_COLOURS})`;
  place.style.setProperty("--c", colour);
  return place;
}

/**
 * Joins the class names that are set.
 * @param {...(string | false | undefined)} names
 */
export function classes(...names) {
  return names.filter(Boolean).join(" ");
}

/**
 * Returns a function that reports whether its arguments changed since its last call.
 * @returns {(...all: unknown[]) => boolean}
 */
export function changes() {
  /** @type {unknown[] | undefined} */
  let last;
  return (...all) => {
    const same = last?.length === all.length && all.every((each, i) => each === last?.[i]);
    last = all;
    return !same;
  };
}

/** @param {number} time */
export function clockTime(time) {
  return new Date(time).toTimeString().slice(0, 8);
}

/**
 * @param {string} text
 * @param {number} most
 */
export function shorten(text, most) {
  return text.length > most ? `${text.slice(0, most - 1)}…` : text;
}
