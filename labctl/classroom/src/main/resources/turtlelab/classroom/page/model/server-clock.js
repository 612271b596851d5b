// @ts-check
// An estimate of the server's clock and of the display lag.

/** How long a peak lag stays on display. */
const REMEMBERED = 1500;
/** The allowed clock drift per frame. */
const DRIFT = 1;

export class ServerClock {
  #offset = Infinity;
  #worst = { late: 0, at: -Infinity };

  /**
   * The fastest frame gives the clock offset; any extra time of other frames is lag.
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
