// @ts-check
// The sentence on top, and the corner that says how far the picture can be trusted.

/** @import { Scene } from "../scene.js" */
/** @import { Stream } from "../stream.js" */
import { byId, write } from "../../web/text.js";
import { clockTime, set } from "./pen.js";

const LATE = 200;

export class Headline {
  #stream;

  /** @param {Stream} stream */
  constructor(stream) {
    this.#stream = stream;
  }

  /** @param {Scene} scene */
  draw(scene) {
    const { lab, caption } = scene.state;
    const count = lab?.nodes.length === 1 ? "1 turtle" : `${lab?.nodes.length} turtles`;
    write(byId("where"), lab ? `${count}, ${lab.engine}, ${lab.driver}` : "");
    write(byId("caption"), caption || "Waiting for news of the lab.");
    const [kind, text] = this.#standing(scene);
    set(byId("corner"), { class: kind });
    write(byId("corner"), text);
    write(byId("lost"), this.#loss());
    document.body.classList.toggle("lost", this.#stream.lost !== undefined);
  }

  /** @param {Scene} scene */
  #standing({ live, time, now }) {
    if (!live) return ["past", `${clockTime(time)}, ${Math.round((now - time) / 1000)} s ago`];
    if (this.#stream.lost || now === 0) return ["late", "not connected"];
    const late = this.#stream.late();
    return late > LATE ? ["late", `${Math.ceil(late / 50) * 50} ms late`] : ["live", "live"];
  }

  #loss() {
    if (!this.#stream.lost) return "";
    const { since, why } = this.#stream.lost;
    const news = since ? `No news since ${clockTime(since)}.` : "No news.";
    return `${news} ${why || "The page goes on by itself when labctl view runs."}`;
  }
}
