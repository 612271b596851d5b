// @ts-check
// How much of the page the command box takes: nothing, one line, or a part that the user can resize.

/** @import { Scene } from "../scene.js" */

import { IS_HOSTED } from "../../web/server.js";
import { byId } from "../../web/text.js";
import { changes } from "../draw/primitives.js";

/** In percent of the window's height. The style sheet keeps the cluster's minimum beside that. */
const HEIGHT = { least: 20, usual: 40, most: 80, step: 5 };

export class ConsoleLayout {
  #grip = byId("grip");
  #momentChanged = changes();
  #isStage = false;
  isOpen = false;

  constructor() {
    byId("console-toggle").onclick = () => {
      this.show(!this.isOpen);
      byId("line").focus();
    };
    this.#grip.onpointerdown = ({ pointerId }) => this.#grip.setPointerCapture(pointerId);
    this.#grip.onpointermove = ({ pointerId, clientY }) => {
      if (this.#grip.hasPointerCapture(pointerId)) this.#resize(100 * (1 - clientY / innerHeight));
    };
    this.#grip.onkeydown = ({ key }) => {
      const change = { ArrowUp: HEIGHT.step, ArrowDown: -HEIGHT.step }[key] ?? 0;
      this.#resize(Number(this.#grip.ariaValueNow) + change);
    };
    this.#resize(Number(sessionStorage.getItem("box-height") ?? HEIGHT.usual));
    this.show(false);
  }

  /** @param {Scene} scene */
  draw({ journal: { latest }, isStage }) {
    if (isStage !== this.#isStage) byId(isStage ? "sequence" : "grip").after(byId("transcript"));
    this.#isStage = isStage;
    const hasWork = Boolean(latest.lesson?.name || latest.lab?.nodes.length);
    if (!this.#momentChanged(isStage, hasWork, isStage && latest.lesson?.step)) return;
    if (IS_HOSTED || isStage) this.show(hasWork && !isStage);
  }

  /** @param {boolean} isOpen */
  show(isOpen) {
    this.isOpen = isOpen;
    byId("console").hidden = !isOpen && !IS_HOSTED; // a hosted seat has no terminal, and keeps the line
    byId("console-toggle").ariaPressed = String(isOpen);
    document.body.classList.toggle("typing", isOpen);
  }

  /** @param {number} wanted */
  #resize(wanted) {
    const percent = String(Math.round(Math.max(HEIGHT.least, Math.min(HEIGHT.most, wanted))));
    this.#grip.ariaValueNow = percent;
    document.body.style.setProperty("--box-height", `${percent}dvh`);
    sessionStorage.setItem("box-height", percent);
  }
}
