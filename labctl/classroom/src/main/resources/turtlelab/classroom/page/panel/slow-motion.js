// @ts-check
// The controls for the lab clock's speed and, in manual mode, for held messages.

/** @import { Message } from "../model/events.js" */
/** @import { Playhead } from "../model/playhead.js" */
/** @import { Scene } from "../scene.js" */

import { byId, write } from "../../web/text.js";
import { changes, set } from "../draw/primitives.js";
import { button, createAction, ActionPanel } from "./action-preview.js";

/** @type {[label: string, verb: string, rate: number][]} */
const RATES = [
  ["Normal", "time_full", 1],
  ["0.1x", "time_tenth", 0.1],
  ["0.01x", "time_hundredth", 0.01],
  ["Manual", "time_hand", 0],
];

export class SlowMotion {
  #panel = new ActionPanel(byId("time-answer"), { quiet: () => true });
  #changed = changes();
  #lessonChanged = changes();
  #rates = RATES.map(([label, verb, rate]) => ({
    rate,
    made: button(label, () => this.#act(verb)),
  }));
  #playhead;

  /** @type {Record<string, string>} the actions that would end the lesson's step */
  #warnings = {};

  /** @param {Playhead} playhead */
  constructor(playhead) {
    this.#playhead = playhead;
    byId("rates").append(...this.#rates.map(({ made }) => made));
    byId("deliver-all").onclick = () => this.#act("deliver_all");
    byId("drop-all").onclick = () => this.#act("drop_all");
    byId("go-on").onclick = () => this.#act("time_next");
  }

  /**
   * The buttons of a held message. A key presses the first of its kind, which is the oldest's.
   * @param {Message} message
   */
  createButtons({ number }) {
    return [
      button("Deliver", () => this.#act("let_go", number), { "aria-keyshortcuts": "g" }),
      button("Drop", () => this.#act("lose", number), { "aria-keyshortcuts": "x" }),
    ];
  }

  /** @param {Scene} scene */
  draw({ journal }) {
    const { clock, held, lesson, incident } = journal.latest;
    const isExercise = Boolean(lesson?.name || incident);
    this.#warnings = lesson?.controls?.guide?.warnings ?? {};
    if (this.#lessonChanged(lesson?.controls?.began)) this.#panel.close();
    if (!this.#changed(clock, held, isExercise)) return;
    for (const { rate, made } of this.#rates) {
      set(made, { "aria-pressed": rate === clock.rate, "aria-disabled": !clock.changeable });
    }
    write(byId("remark"), isExercise && !clock.changeable ? "" : (clock.remark ?? "").replaceAll("`", ""));
    write(byId("go-on"), clock.rate === 0 ? "Advance time" : "Skip to the next event");
    write(byId("held-count"), `${held.length} held`);
    byId("speed").classList.toggle("usual", clock.rate === 1 && clock.changeable);
    byId("go-on").hidden = clock.rate === 1;
    for (const id of ["deliver-all", "drop-all"]) byId(id).classList.toggle("absent", held.length === 0);
    byId("gate").hidden = clock.rate !== 0;
  }

  /**
   * @param {string} verb
   * @param {...number} words
   */
  #act(verb, ...words) {
    this.#playhead.goLive();
    const action = createAction(verb, ...words);
    void (verb in this.#warnings ? this.#panel.propose(action) : this.#panel.perform(action));
  }
}
