// @ts-check
// The Markdown of lessons and of the room: paragraphs, lists, code, emphasis, links to https.
// All else, HTML too, is text.

import { element, visibleLines } from "./text.js";

const SPAN = /`([^`]+)`|\*\*(.+?)\*\*|\*([^*\s][^*]*)\*|\[([^\]]+)\]\((https:\/\/[^\s)]+)\)/g;
const ITEM = /^\s*(?:[-*]|(\d+)\.)\s+(.*)/;
const FENCE = /^\s*```/;
const INDENTED = /^ {4}/;

/**
 * The pieces of one line.
 * @param {string} text
 * @returns {(Node | string)[]} children for `element`
 */
export function inline(text) {
  const pieces = [];
  let done = 0;
  for (const found of text.matchAll(SPAN)) {
    pieces.push(text.slice(done, found.index), span(found));
    done = found.index + found[0].length;
  }
  return [...pieces, text.slice(done)];
}

/** @param {RegExpMatchArray} found */
function span([, code, strong, stressed, label, address]) {
  if (code) return element("code", {}, code);
  if (strong) return element("strong", {}, ...inline(strong));
  if (stressed) return element("em", {}, ...inline(stressed));
  const link = element("a", { href: address, target: "_blank", rel: "noreferrer" }, address);
  return element("span", {}, `${label} (`, link, ")");
}

/**
 * The blocks of a text.
 * @param {string} text
 */
export function markdown(text) {
  const lines = text.split(/\r?\n/);
  const blocks = [];
  while (lines.length > 0) {
    if (lines[0].trim() === "") lines.shift();
    else blocks.push(block(lines));
  }
  return blocks;
}

/** @param {string[]} lines loses those of its first block */
function block(lines) {
  if (FENCE.test(lines[0])) {
    lines.shift();
    const code = take(lines, (line) => !FENCE.test(line));
    lines.shift();
    return listing(code);
  }
  if (ITEM.test(lines[0])) return list(lines);
  if (INDENTED.test(lines[0])) {
    return listing(take(lines, (line) => INDENTED.test(line)).map((line) => line.slice(4)));
  }
  return element("p", {}, ...inline(take(lines, goesOn).join(" ")));
}

/** @param {string[]} code */
function listing(code) {
  return element("pre", {}, document.createTextNode(visibleLines(code.join("\n"))));
}

/** @param {string[]} lines */
function list(lines) {
  const first = ITEM.exec(lines[0])?.[1];
  const made = first ? element("ol", { start: first }) : element("ul");
  for (let item; (item = ITEM.exec(lines[0] ?? "")); ) {
    lines.shift();
    const rest = take(lines, goesOn).map((line) => line.trim());
    made.append(element("li", {}, ...inline([item[2], ...rest].join(" "))));
  }
  return made;
}

/** @param {string} line */
function goesOn(line) {
  return line.trim() !== "" && !ITEM.test(line) && !FENCE.test(line);
}

/**
 * @param {string[]} lines
 * @param {(line: string) => boolean} belongs
 */
function take(lines, belongs) {
  const end = lines.findIndex((line) => !belongs(line));
  return lines.splice(0, end < 0 ? lines.length : end);
}
