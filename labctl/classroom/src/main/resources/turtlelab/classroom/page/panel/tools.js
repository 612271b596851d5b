// @ts-check
// Hides the controls that a lesson's step does not need, unless the learner asks for all. The graphs and the
// history open on request.

/** @import { State } from "../model/state.js" */
/** @import { Scene } from "../scene.js" */

import { byId } from "../../web/text.js";
import { changes } from "../draw/primitives.js";

export class Tools {
  #toggle = byId("all-tools");
  #changed = changes();
  #graphsChanged = changes();

  constructor() {
    for (const toggle of [this.#toggle, byId("graphs-toggle"), byId("history")]) {
      toggle.onclick = () => (toggle.ariaPressed = String(toggle.ariaPressed !== "true"));
    }
  }

  /** @param {Scene} scene */
  draw({ journal, isStage, live }) {
    const needed = neededTools(journal.latest);
    const needsGraphs = needed?.includes("graphs") === true;
    if (this.#graphsChanged(needsGraphs)) byId("graphs-toggle").ariaPressed = String(needsGraphs);
    document.body.classList.toggle("covered", isCovered(journal.latest));
    byId("graphs").classList.toggle("unneeded", byId("graphs-toggle").ariaPressed !== "true");
    document.body.classList.toggle("history", !live || byId("history").ariaPressed === "true");
    if (!this.#changed(needed?.join(), this.#toggle.ariaPressed, isStage)) return;
    document.body.classList.toggle("stage", isStage);
    this.#toggle.hidden = !needed;
    const shown = this.#toggle.ariaPressed === "true" ? undefined : needed;
    for (const control of document.querySelectorAll("[data-tool]")) {
      const tool = control.getAttribute("data-tool") ?? "";
      control.classList.toggle("unneeded", shown !== undefined && !shown.includes(tool));
    }
  }
}

/**
 * Whether the participant is to find with commands what the picture would show.
 * @param {State} state
 */
function isCovered(state) {
  return neededTools(state)?.includes("diagnosis") === true && state.lesson?.unmet !== undefined;
}

/**
 * The groups of controls of the running step; undefined if no lesson owns the lab.
 * @param {State} state
 */
export function neededTools({ lesson, incident, lab }) {
  const isOver = !lab?.nodes.length && lesson?.step === lesson?.steps && !lesson?.unmet;
  const isReplaced = incident !== undefined && incident.began > (lesson?.controls?.began ?? 0);
  if (incident?.state === "open" || isReplaced || isOver) return undefined;
  const { tools, undo, wasChecked } = lesson?.controls?.guide ?? {};
  // A participant who has left the step's path needs more than its own moves to get back.
  const isStuck = undo && lesson?.unmet && (wasChecked || lesson.hints?.length);
  return tools && isStuck ? [...tools, "messages", "timeout", "advance", "process"] : tools;
}
