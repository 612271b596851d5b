// @ts-check
// The controls for the lab clock's speed and, in manual mode, for held messages.

/** @import { Message } from "../model/events.js" */
/** @import { Playhead } from "../model/playhead.js" */
/** @import { Choice, Scene } from "../scene.js" */
import { byId, element, write } from "../../web/text.js";
import { tell, tellFields } from "../draw/messages.js";
import { changes, set } from "../draw/primitives.js";
import { button, deed, Proposal } from "./action-preview.js";

/** @type {[label: string, verb: string, rate: number][]} */
const RATES = [
  ["Normal", "time_full", 1],
  ["0.1x", "time_tenth", 0.1],
  ["0.01x", "time_hundredth", 0.01],
  ["Manual", "time_hand", 0],
];

export class SlowMotion {
  #held = /** @type {HTMLSelectElement} */ (byId("held"));
  #changed = changes();
  #rates;

  /**
   * @param {Choice} choice
   * @param {Playhead} playhead
   */
  constructor(choice, playhead) {
    const proposal = new Proposal(byId("time-answer"), { quiet: () => true });
    const act = (/** @type {string} */ verb, /** @type {number[]} */ ...words) => {
      playhead.goLive();
      void proposal.perform(deed(verb, ...words));
    };
    this.#rates = RATES.map(([label, verb, rate]) => ({
      rate,
      made: button(label, () => act(verb)),
    }));
    byId("rates").append(...this.#rates.map(({ made }) => made));
    this.#held.onchange = () => (choice.message = Number(this.#held.value));
    byId("let-go").onclick = () => choice.message !== undefined && act("let_go", choice.message);
    byId("lose").onclick = () => choice.message !== undefined && act("lose", choice.message);
    byId("go-on").onclick = () => act("time_next");
  }

  /** @param {Scene} scene */
  draw({ journal, choice }) {
    const { clock, held } = journal.latest;
    if (!held.some(({ number }) => number === choice.message)) choice.message = held[0]?.number;
    if (!this.#changed(clock, held, choice.message)) return;
    for (const { rate, made } of this.#rates) {
      set(made, { "aria-pressed": rate === clock.rate, "aria-disabled": !clock.changeable });
    }
    write(byId("remark"), (clock.remark ?? "").replaceAll("`", ""));
    write(byId("go-on"), clock.rate === 0 ? "Advance time" : "Skip to the next event");
    byId("speed").classList.toggle("usual", clock.rate === 1 && clock.changeable);
    byId("go-on").hidden = clock.rate === 1;
    byId("gate").hidden = clock.rate !== 0;
    this.#drawHeld(held, choice.message);
  }

  /**
   * @param {Message[]} held
   * @param {number | undefined} picked
   */
  #drawHeld(held, picked) {
    const options = held.map((it) => element("option", { value: it.number }, tell(it)));
    const none = element("option", { value: "" }, "no message in flight");
    this.#held.replaceChildren(...(held.length > 0 ? options : [none]));
    this.#held.value = String(picked ?? "");
    const message = held.find(({ number }) => number === picked);
    write(byId("held-text"), message ? tellFields(message) : "");
    write(byId("held-count"), `${held.length} held`);
    for (const id of ["let-go", "lose"]) set(byId(id), { "aria-disabled": held.length === 0 });
  }
}
