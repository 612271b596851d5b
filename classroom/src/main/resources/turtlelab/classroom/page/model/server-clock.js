// @ts-check
// The server's time as seen from here, and how late its news are.

/** How long a delay is remembered, so that it can be read. */
const REMEMBERED = 1500;
/** By so much the two clocks may drift apart from frame to frame. */
const DRIFT = 1;

export class ServerClock {
  #offset = Infinity;
  #worst = { late: 0, at: -Infinity };

  /**
   * The quickest frame tells how the clocks differ; what another takes longer is its delay.
   * @param {number} sent by the server's clock
   * @param {number} oldest when the first of its events was seen
   * @param {number} here by ours
   */
  hear(sent, oldest, here) {
    this.#offset = Math.min(this.#offset + DRIFT, here - sent);
    const late = this.now(here) - oldest;
    if (late >= this.late(here)) this.#worst = { late, at: here };
  }

  /** @param {number} here */
  now(here) {
    return Number.isFinite(this.#offset) ? here - this.#offset : 0;
  }

  /** @param {number} here */
  late(here) {
    return here - this.#worst.at < REMEMBERED ? this.#worst.late : 0;
  }
}
