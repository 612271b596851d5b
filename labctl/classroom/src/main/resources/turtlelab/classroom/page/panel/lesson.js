// @ts-check
// The lesson panel: its text, its question, and what is not met yet.

/** @import { Lesson, Move, Prediction } from "../model/events.js" */
/** @import { Playhead } from "../model/playhead.js" */
/** @import { Scene } from "../scene.js" */
import { byId, element, write } from "../../web/text.js";
import { changes } from "../draw/primitives.js";
import { isPredicting } from "../model/lesson-phase.js";
import { button, createAction, ActionPanel } from "./action-preview.js";
import { StepCommands } from "./commands.js";
import { blocks, inline } from "./prose.js";
import { StepQuestion } from "./question.js";

export class LessonPanel {
  #panel = new ActionPanel(byId("lesson-answer"), { quiet: (verb) => verb !== "lesson_solve" });
  #changed = changes();
  #stepChanged = changes();
  #questionChanged = changes();
  #textChanged = changes();
  #question = new StepQuestion((text) => this.#panel.perform(createAction("lesson_answer", text)));
  #stepsChanged = changes();
  #metChanged = changes();
  #step = 1;
  #commandCount = 0;
  #commands;

  /**
   * @param {Playhead} playhead
   * @param {import("./console.js").CommandBox} box has more room for output than this panel
   */
  constructor(playhead, box) {
    this.#commands = new StepCommands((number) => {
      playhead.goLive();
      if (box.layout.isOpen) box.run(`labctl lesson run ${number}`);
      // On a small screen, the question that follows the last command is out of sight.
      if (number === this.#commandCount) byId("live-question").scrollIntoView({ block: "nearest" });
      return box.layout.isOpen;
    });
    for (const verb of ["check", "hint", "next"]) {
      byId(`lesson-${verb}`).onclick = () => this.#panel.perform(createAction(`lesson_${verb}`));
    }
    byId("lesson-undo").onclick = () => this.undo();
    byId("lesson-retry").onclick = () => this.#panel.propose(createAction("lesson_retry", this.#step));
    for (const verb of ["solve", "reset"]) {
      byId(`lesson-${verb}`).onclick = () => this.#panel.propose(createAction(`lesson_${verb}`));
    }
  }

  /** @param {Scene} scene */
  draw({ journal }) {
    const { lesson, incident, lab } = journal.latest;
    if (!this.#changed(lesson, incident, lab)) return;
    const { began = 0, commands = [], usesIncident } = lesson?.controls ?? {};
    const isReplaced = incident && incident.began > began && !usesIncident;
    const isShown = Boolean(lesson?.name) && !isReplaced;
    document.body.classList.toggle("learning", isShown || incident !== undefined);
    for (const id of ["reading", "verdict", "lesson-answer"]) byId(id).hidden = !isShown;
    if (!lesson?.name) return;
    this.#step = lesson.step;
    this.#commandCount = commands.length;
    if (this.#stepsChanged(lesson.step, lesson.steps)) this.#drawSteps(lesson);
    if (this.#stepChanged(began, lesson.step)) {
      this.#commands.clear();
      if (!this.#panel.isWaiting) this.#panel.close();
      byId("reading").scrollTop = 0;
      if (byId("verdict").contains(document.activeElement)) byId("reading").focus();
    }
    if (this.#textChanged(began, lesson.step, lesson.text, ...commands, lesson.why, ...(lesson.hints ?? []))) {
      drawStep(lesson);
      drawHints(lesson);
      this.#commands.attach(byId("reading"), commands);
      // The explanation below may still take some of the room.
      queueMicrotask(() => byId("hints").lastElementChild?.scrollIntoView({ block: "nearest" }));
    }
    this.#question.draw(lesson, lab?.nodes ?? []);
    if (this.#questionChanged(JSON.stringify(lesson.prediction))) this.#ask(lesson);
    document.body.classList.toggle("predicting", isPredicting(journal.latest));
    drawVerdict(lesson);
    const departure = lesson.controls?.guide?.moves?.departure;
    byId("lesson-return").onclick = () => this.undo(departure);
    if (this.#metChanged(!lesson.unmet) && byId("lesson-answer").dataset.kind === "failed" && !lesson.unmet) {
      this.#panel.close(); // it says that the step is not done
    }
  }

  /** @param {Move} [from] the first move to take back; by default the last command */
  undo(from) {
    if (this.#panel.isWaiting) return;
    void this.#panel.perform(from ? createAction("lesson_undo_from", from.number) : createAction("lesson_undo"));
  }

  /** @param {Lesson} lesson */
  #drawSteps({ step, steps }) {
    byId("steps").replaceChildren(...Array.from({ length: steps }, (_, i) =>
      button(String(i + 1), () => this.#panel.propose(createAction("lesson_retry", i + 1)), {
        class: i < step ? "reached" : "",
        title: `Begin step ${i + 1}`,
      })));
  }

  /** @param {Lesson} lesson */
  #ask(lesson) {
    const { prediction } = lesson;
    const box = byId("prediction");
    const hadFocus = box.contains(document.activeElement);
    box.hidden = !prediction;
    byId("explanation").hidden = prediction?.right === undefined;
    if (!prediction) return;
    const { ask, answers, chosen, right } = prediction;
    const offered = answers.map((answer, i) => {
      const made = button("", () => this.#panel.perform(createAction("lesson_predict", i + 1)), {
        "aria-pressed": String(chosen === i + 1),
        "aria-disabled": String(right !== undefined),
        class: right === i + 1 ? "right" : right !== undefined && chosen === i + 1 ? "wrong" : "",
      });
      made.append(element("span", {}, ...inline(lesson, answer)));
      return made;
    });
    box.replaceChildren(element("p", { id: "question" }, ...inline(lesson, ask)), ...offered);
    if (right !== undefined) drawExplanation(lesson, prediction, right);
    if (hadFocus) offered[(chosen ?? 1) - 1]?.focus();
  }
}

/** @param {Lesson} lesson */
function drawStep(lesson) {
  const { title, goal, step, steps, text = "" } = lesson;
  write(byId("lesson-title"), title);
  write(byId("step"), `Step ${step} of ${steps}`);
  byId("goal").replaceChildren(...blocks(lesson, goal));
  byId("goal").hidden = step > 1;
  const all = blocks(lesson, text);
  byId("intro").replaceChildren(...all.slice(0, 1));
  byId("task").replaceChildren(...all.slice(1));
}

/**
 * Words and a sign tell a right prediction from a wrong one, and not only a colour.
 * @param {Lesson} lesson
 * @param {Prediction} prediction
 * @param {number} right
 */
function drawExplanation(lesson, { ask, answers, chosen, because }, right) {
  const answer = (/** @type {number} */ number) => inline(lesson, answers[number - 1]);
  const outcome = chosen === undefined ? "" : chosen === right ? "right" : "wrong";
  const lead = { right: "✓ You were right. ", wrong: "✕ You were wrong. ", "": "" }[outcome];
  byId("explanation").className = outcome;
  byId("explanation").replaceChildren(
    element("p", { class: "soft" }, ...inline(lesson, ask)),
    element("strong", {}, `${lead}Answer: `, ...answer(right)),
    element("p", {}, ...inline(lesson, because)),
  );
}

/** @param {Lesson} lesson */
function drawHints(lesson) {
  const { hints = [], why } = lesson;
  const aside = (/** @type {string} */ title, /** @type {string} */ text) =>
    element("div", { class: "aside" }, element("h2", {}, title), ...blocks(lesson, text));
  const all = hints.map((hint, i) => aside(`Hint ${i + 1}`, hint));
  if (why) all.push(aside("Why", why));
  byId("hints").replaceChildren(...all);
}

/** @param {Lesson} lesson */
function drawVerdict(lesson) {
  const { unmet, step, steps } = lesson;
  const done = step === steps ? "✓ The lesson is done." : "✓ This step is done.";
  const { wasChecked = true, deadEnd = false, settingUp = false, undo, setup, moves } = lesson.controls?.guide ?? {};
  // Before the first check, what is missing could give the solution away.
  let missing = wasChecked || deadEnd
    ? [deadEnd ? "✕ " : "Not yet: ", ...inline(lesson, unmet)]
    : ["Press Check to see what is missing."];
  if (settingUp) missing = [setup ? "You can read on while your lab starts." : "The lab did not start. Press Retry."];
  const verdict = element("span", {}, ...(unmet ? missing : [done]));
  for (const code of verdict.querySelectorAll("code")) {
    const verb = /^labctl lesson (retry|undo)$/.exec(code.textContent ?? "")?.[1];
    if (code.textContent?.startsWith("labctl lesson undo --from")) code.replaceWith("Go back");
    if (verb) code.replaceWith(byId(`lesson-${verb}`).textContent ?? "");
  }
  const isOpen = Boolean(unmet) && !settingUp;
  for (const verb of ["check", "hint", "solve"]) byId(`lesson-${verb}`).classList.toggle("absent", !isOpen);
  byId("lesson-next").classList.toggle("absent", settingUp);
  byId("lesson-check").classList.toggle("main", isOpen && !deadEnd);
  byId("lesson-retry").classList.toggle("main", deadEnd && !undo);
  byId("lesson-undo").classList.toggle("main", deadEnd && !moves?.departure);
  byId("lesson-return").hidden = !moves?.departure;
  byId("lesson-retry").classList.toggle("absent", setup !== undefined);
  byId("lesson-undo").classList.toggle("absent", !undo || settingUp);
  byId("lesson-undo").title = `Take back: ${undo}`;
  byId("unmet").classList.toggle("dead-end", deadEnd);
  if (byId("unmet").textContent !== verdict.textContent) byId("unmet").replaceChildren(verdict);
  byId("unmet").classList.toggle("met", !unmet);
  byId("lesson-next").classList.toggle("main", !unmet);
  write(byId("lesson-next"), step === steps && !unmet ? "Next lesson" : "Next");
}
