// @ts-check
// One turtle. Its colour is its term and its shape its role; it looks at the one it follows, and
// its ring is its election timer.

/** @import { Turtle } from "../model/turtles.js" */
/** @import { Point } from "./layout.js" */
import { write } from "../../web/text.js";
import { describe } from "../model/turtles.js";
import { classes, set, shape, shorten, tint } from "./primitives.js";
import { translate } from "./layout.js";

const CROWN = "M-13 -49 L-15 -66 L-7 -58 L0 -69 L7 -58 L15 -66 L13 -49Z";
const SCUTES = "M0 -19 L17 -9.5 V9.5 L0 19 L-17 9.5 V-9.5Z M0 -19V-32 M17 -9.5L28 -16"
  + " M17 9.5L28 16 M0 19V32 M-17 9.5L-28 16 M-17 -9.5L-28 -16";
const LEGS = [[27, -24, 40], [27, 24, 140], [-27, -24, -40], [-27, 24, -140]];
const WITHOUT_TERM = { healthy: "?", unhealthy: "?", unknown: "?", paused: "zz", stopped: "✕" };

export class TurtleShape {
  #body = shape("g", { class: "body" }, ...limbs());
  #timer = shape("circle", { class: "patience", r: 55, pathLength: 100 });
  #term = shape("text", { class: "term", y: 9 });
  #word = shape("text", { class: "word", y: 100 });
  #note = shape("text", { class: "note", y: 118 });
  #title = shape("title");
  #turn = 0;

  /**
   * @param {string} name
   * @param {() => void} choose
   */
  constructor(name, choose) {
    const label = shorten(name, 16);
    const width = 18 + label.length * 9;
    this.root = shape("g", { tabindex: 0, role: "button", "data-name": name },
      this.#title,
      shape("circle", { class: "halo", r: 63 }),
      shape("g", { class: "animal" },
        shape("circle", { class: "rail", r: 55 }),
        this.#timer,
        this.#body,
        shape("circle", { class: "shell", r: 33 }),
        shape("path", { class: "scutes", d: SCUTES }),
        shape("text", { class: "unit", y: -11, "aria-hidden": "true" }, "term"),
        this.#term),
      shape("g", { class: "alarm", transform: "translate(42 -42)" },
        shape("circle", { r: 12 }), shape("text", { y: 6 }, "!")),
      shape("g", { class: "label" },
        shape("rect", { class: "tag", x: -width / 2, y: 64, width, height: 21, rx: 7 }),
        shape("text", { class: "name", y: 80 }, label),
        this.#word,
        this.#note));
    this.root.addEventListener("click", choose);
    this.root.addEventListener("keydown", (key) => {
      if (key.key !== "Enter" && key.key !== " ") return;
      key.preventDefault();
      this.root.dispatchEvent(new MouseEvent("click"));
    });
  }

  /**
   * @param {Turtle} turtle
   * @param {{at: Point, gaze: number, chosen: boolean, doomed: boolean}} pose
   */
  draw(turtle, { at, gaze, chosen, doomed }) {
    const { role, condition, learner, faults, reason } = turtle;
    const trouble = faults.map(({ kind }) => kind).join(", ") || reason;
    const troubled = turtle.heard && trouble !== "";
    set(this.root, {
      class: classes("turtle", role?.role ?? "silent", condition, learner && "small",
        troubled && "troubled", doomed && "doomed",
        at.x < -1 ? "label-left" : "label-right"),
      transform: translate(at),
      "aria-pressed": chosen,
    });
    tint(this.root, role?.term);
    write(this.#title, describe(turtle));
    write(this.#term, role ? String(role.term) : WITHOUT_TERM[condition]);
    set(this.#term, { class: classes("term", (role?.term ?? 0) > 999 && "long") });
    write(this.#word, turtle.word);
    const note = remark(turtle, troubled ? trouble : "");
    set(this.#note, { class: classes("note", (doomed || note === trouble) && "trouble") });
    this.#note.classList.toggle("tally", note !== "" && note === turtle.tally);
    write(this.#note, doomed ? "would be unavailable" : shorten(note, 18));
    this.#turn += ((((gaze - this.#turn) % 360) + 540) % 360) - 180; // the shorter way round
    this.#body.style.rotate = `${this.#turn}deg`;
  }

  /** @param {number | undefined} share that is left */
  drawTimer(share) {
    set(this.#timer, {
      visibility: share ? "visible" : "hidden",
      "stroke-dasharray": `${((share ?? 0) * 100).toFixed(1)} 200`,
    });
  }
}

/**
 * The line under its role, which must not repeat the role. In an election the vote matters most.
 * @param {Turtle} turtle
 * @param {string} trouble
 */
function remark({ role, word, vote, tally, reason }, trouble) {
  const all = [role?.role === "candidate" ? tally || vote : "", trouble, vote, reason];
  return all.find((words) => words && !words.includes(word)) ?? "";
}

function limbs() {
  const leg = (/** @type {number[]} */ [x, y, turn]) =>
    shape("ellipse", { rx: 8, ry: 14, transform: `translate(${x} ${y}) rotate(${turn})` });
  return [
    ...LEGS.map(leg),
    shape("path", { d: "M-5 33 L0 46 L5 33Z" }),
    shape("ellipse", { cy: -39, rx: 10.5, ry: 13 }),
    ...[-5, 5].map((cx) => shape("circle", { class: "eye", cx, cy: -43, r: 2 })),
    shape("path", { class: "crown", d: CROWN }),
  ];
}
