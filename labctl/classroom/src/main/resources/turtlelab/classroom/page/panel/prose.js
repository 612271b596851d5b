// @ts-check
// A lesson's texts as elements. The server renders the Markdown, with raw HTML off (MarkdownHtml).

/** @import { Lesson } from "../model/events.js" */
import { element, visibleLines } from "../../web/text.js";

const RULES = { createHTML: (/** @type {string} */ html) => html };
/** @type {typeof RULES} the page's only Trusted Types policy */
const POLICY = Reflect.get(window, "trustedTypes")?.createPolicy("lesson", RULES) ?? RULES;

/**
 * @param {Lesson | undefined} lesson
 * @param {string | undefined} text one of the lesson's texts
 */
export function blocks(lesson, text) {
  if (!text) return [];
  const html = lesson?.html?.[text];
  if (typeof html !== "string") return [element("p", {}, text)];
  const template = element("template");
  template.innerHTML = POLICY.createHTML(html);
  const texts = document.createTreeWalker(template.content, NodeFilter.SHOW_TEXT);
  for (let node; (node = texts.nextNode()); ) node.nodeValue = visibleLines(node.nodeValue ?? "");
  return [...template.content.children];
}

/**
 * The contents of a text's only paragraph, or else its blocks.
 * @param {Lesson} lesson
 * @param {string | undefined} text
 */
export function inline(lesson, text) {
  const all = blocks(lesson, text);
  return all.length === 1 && all[0].matches("p") ? [...all[0].childNodes] : all;
}
