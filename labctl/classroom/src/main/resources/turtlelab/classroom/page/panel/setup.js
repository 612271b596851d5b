// @ts-check
// While a lesson's lab is set up, its text can be read, the picture is dimmed, and no move is possible.

/** @import { Scene } from "../scene.js" */

import { byId, write } from "../../web/text.js";
import { changes } from "../draw/primitives.js";

const RESTING = "main > :not(#setup), #drive, #speed, #hands, #reading :is(button, input), #verdict";

export class SetupOverlay {
  #changed = changes();
  #wasSettingUp = false;

  /** @param {Scene} scene */
  draw({ journal: { latest: { lesson } }, isStage }) {
    if (!this.#changed(lesson)) return;
    const line = lesson?.controls?.guide?.setup;
    const isSettingUp = line !== undefined;
    write(byId("setup"), line ?? "");
    document.body.classList.toggle("setting-up", isSettingUp);
    for (const it of document.querySelectorAll(RESTING)) it.toggleAttribute("inert", isSettingUp);
    if (isSettingUp && !this.#wasSettingUp) /** @type {HTMLDialogElement} */ (byId("course")).close();
    if (!isSettingUp && this.#wasSettingUp && document.activeElement === document.body) {
      const hasMoves = isStage && lesson?.controls?.guide?.undo;
      byId(hasMoves ? "arrows" : "reading").focus({ preventScroll: true });
    }
    this.#wasSettingUp = isSettingUp;
  }
}
