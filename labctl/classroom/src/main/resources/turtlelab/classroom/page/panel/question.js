// @ts-check
// A step's question about the live cluster.

/** @import { Lesson } from "../model/events.js" */
import { byId, element } from "../../web/text.js";
import { changes } from "../draw/primitives.js";
import { button } from "./action-preview.js";
import { inline } from "./prose.js";

export class StepQuestion {
  #field = /** @type {HTMLInputElement} */ (byId("reply"));
  #changed = changes();
  #answer;

  /** @param {(text: string) => unknown} answer */
  constructor(answer) {
    this.#answer = answer;
    byId("replying").onsubmit = (event) => {
      event.preventDefault();
      answer(this.#field.value);
    };
  }

  /**
   * @param {Lesson} lesson
   * @param {string[]} nodes offered as answers to a free question about a member
   */
  draw(lesson, nodes) {
    const { question = "", choices = [] } = lesson.controls ?? {};
    if (!this.#changed(lesson.step, question, ...choices, ...nodes)) return;
    byId("live-question").hidden = !question;
    byId("ask").replaceChildren(...inline(lesson, question));
    byId("replying").hidden = choices.length > 0;
    this.#field.value = "";
    const names = /\b(who|which (member|node|turtle))\b/i.test(question) ? nodes : [];
    byId("choices").replaceChildren(...(choices.length > 0 ? choices : names).map((choice) => {
      const made = button("", () => this.#answer(choice));
      made.append(element("span", {}, ...inline(lesson, choice)));
      return made;
    }));
  }
}
