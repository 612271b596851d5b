// @ts-check
// The page's own client: put and get, at the chosen turtle.

/** @import { Playhead } from "../model/playhead.js" */
/** @import { Choice, Scene } from "../scene.js" */
import { byId, write } from "../../web/text.js";
import { deed, Proposal } from "./action-preview.js";

export class Client {
  /**
   * @param {Choice} choice
   * @param {Playhead} playhead
   */
  constructor(choice, playhead) {
    const proposal = new Proposal(byId("heard"));
    const key = /** @type {HTMLInputElement} */ (byId("key"));
    const value = /** @type {HTMLInputElement} */ (byId("value"));
    byId("client").onsubmit = (event) => {
      event.preventDefault();
      playhead.goLive();
      void proposal.perform(deed("put", choice.turtle, key.value, value.value));
    };
    byId("get").onclick = () =>
      key.reportValidity() && proposal.perform(deed("get", choice.turtle, key.value));
  }

  /** @param {Scene} scene */
  draw({ choice }) {
    write(byId("asked"), choice.turtle);
  }
}
