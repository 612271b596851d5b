// @ts-check
// An incremental parser for server-sent events.

/** @typedef {{id: string, event: string, data: string}} Frame */

export class Frames {
  /** @type {string[]} */
  #unfinished = [];
  /** @type {Record<string, string>} */
  #fields = {};

  /**
   * The frames that this piece completes.
   * @param {string} piece
   */
  take(piece) {
    /** @type {Frame[]} */
    const frames = [];
    const lines = piece.split("\n");
    const rest = lines.pop() ?? "";
    for (const end of lines) {
      const line = this.#unfinished.splice(0).join("") + end;
      const colon = line.indexOf(": ");
      if (colon > 0) this.#fields[line.slice(0, colon)] = line.slice(colon + 2);
      if (line !== "") continue;
      const { id, event, data } = this.#fields;
      if (data) frames.push({ id, event, data });
      this.#fields = {};
    }
    this.#unfinished.push(rest);
    return frames;
  }
}
