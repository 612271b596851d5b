// @ts-check
// A key presses the button that names it in aria-keyshortcuts; a digit chooses a turtle.

export function listenToKeys() {
  addEventListener("keydown", (event) => {
    if (event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey) return;
    if (isTaken(event)) return;
    const wanted = /^[1-9]$/.test(event.key) ? turtle(Number(event.key)) : shortcut(event.key);
    if (!wanted) return;
    event.preventDefault();
    wanted.dispatchEvent(new MouseEvent("click"));
  });
}

/** @param {KeyboardEvent} event */
function isTaken({ target, key }) {
  if (!(target instanceof Element)) return false;
  return target.closest(`input, textarea, select, dialog${key === " " ? ", button" : ""}`) !== null;
}

/** @param {number} number from 1 */
function turtle(number) {
  return document.querySelectorAll(".turtle")[number - 1];
}

/** @param {string} key */
function shortcut(key) {
  const name = key === " " ? "Space" : key;
  return [...document.querySelectorAll("[aria-keyshortcuts]")].find(
    (it) => it.getAttribute("aria-keyshortcuts") === name && !it.closest("[hidden], [inert], .unneeded, .absent"),
  );
}
