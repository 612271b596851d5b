// @ts-check
// The caption, and the indicator of connection state and display lag.

/** @import { Scene } from "../scene.js" */
/** @import { Stream } from "../stream.js" */
import { byId, write } from "../../web/text.js";
import { findCaption } from "../model/lesson-phase.js";
import { clockTime, set } from "./primitives.js";

const LATE = 200;

export class Headline {
  #stream;

  /** @param {Stream} stream */
  constructor(stream) {
    this.#stream = stream;
  }

  /** @param {Scene} scene */
  draw(scene) {
    const { lab } = scene.state;
    const count = lab?.nodes.length === 1 ? "1 turtle" : `${lab?.nodes.length} turtles`;
    write(byId("where"), lab?.nodes.length ? `${count}, ${lab.engine}, ${lab.driver}` : "");
    write(byId("caption"), findCaption(scene.state) || "Waiting for the lab's state.");
    const [kind, text] = this.#status(scene);
    set(byId("corner"), { class: kind });
    write(byId("corner"), text);
    write(byId("lost"), this.#loss());
    document.body.classList.toggle("lost", this.#stream.lost !== undefined);
  }

  /** @param {Scene} scene */
  #status({ live, time, now }) {
    if (!live) return ["past", `${clockTime(time)}, ${Math.round((now - time) / 1000)} s ago`];
    if (this.#stream.lost || now === 0) return ["late", "not connected"];
    const late = this.#stream.late();
    return late > LATE ? ["late", `${Math.ceil(late / 50) * 50} ms lag`] : ["live", "live"];
  }

  #loss() {
    if (!this.#stream.lost) return "";
    const { since, why } = this.#stream.lost;
    const news = since ? `Disconnected since ${clockTime(since)}.` : "Disconnected.";
    return `${news} ${why || "The page reconnects when its server runs."}`;
  }
}
