// @ts-check
// Text of users becomes text nodes, never markup.

const UNSEEN = /[\p{Cc}\p{Zl}\p{Zp}\u061c\u200b\u200e\u200f\u202a-\u202e\u2060-\u2069\ufeff]/gu;

/**
 * Escapes the characters that would hide or reorder the text around them.
 * @param {string} text
 */
export function visible(text) {
  return text.replace(UNSEEN, (sign) => `\\u${sign.charCodeAt(0).toString(16).padStart(4, "0")}`);
}

/**
 * Like `visible`, for text that has lines.
 * @param {string} text
 */
export function visibleLines(text) {
  return text.split(/\r?\n/).map((line) => visible(line.replaceAll("\t", "  "))).join("\n");
}

/**
 * A new element. Strings among its children are made `visible`.
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {Record<string, string | number>} attributes
 * @param {...(Node | string)} children
 */
export function element(tag, attributes = {}, ...children) {
  const made = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) {
    made.setAttribute(name, visible(String(value)));
  }
  made.append(...children.map((child) => (typeof child === "string" ? visible(child) : child)));
  return made;
}

/**
 * Changes the text only if it differs, so that a screen reader does not say it again.
 * @param {Element} place
 * @param {string} text
 */
export function write(place, text) {
  const shown = visible(text);
  if (place.textContent !== shown) place.textContent = shown;
}

/**
 * The element of the page that has this ID.
 * @param {string} id
 */
export function byId(id) {
  const found = document.getElementById(id);
  if (!found) throw new Error(`the page has no #${id}`);
  return found;
}
