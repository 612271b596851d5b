// @ts-check
// The replay buttons. They change the moment shown, never the lab clock.

/** @import { Playhead } from "../model/playhead.js" */
/** @import { Stream } from "../stream.js" */
import { read } from "../../web/server.js";
import { byId, element, write } from "../../web/text.js";
import { set } from "../draw/primitives.js";

export class Replay {
  #playhead;

  /**
   * @param {Stream} stream
   * @param {Playhead} playhead
   */
  constructor(stream, playhead) {
    this.#playhead = playhead;
    byId("freeze").onclick = () => playhead.toggle(stream.journal, stream.now());
    byId("back").onclick = () => playhead.back(stream.journal, stream.now());
    byId("forth").onclick = () => playhead.forth(stream.journal, stream.now());
    byId("live").onclick = () => playhead.goLive();
    byId("save").onclick = saveReplay;
  }

  draw() {
    write(byId("freeze"), this.#playhead.stands ? "Replay" : "Freeze");
    set(byId("live"), { "aria-pressed": this.#playhead.isLive });
  }
}

/** A plain link would not carry the token. */
async function saveReplay() {
  const href = URL.createObjectURL(await (await read("/replay")).blob());
  element("a", { href, download: "turtle-lab-replay.html" }).click();
  URL.revokeObjectURL(href);
}
