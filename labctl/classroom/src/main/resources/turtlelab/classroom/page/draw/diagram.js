// @ts-check
// The cluster diagram: turtles, links and messages.

/** @import { Scene } from "../scene.js" */
/** @import { Turtle } from "../model/turtles.js" */
/** @import { Point } from "./layout.js" */
import { byId } from "../../web/text.js";
import { timerLeft } from "../model/state.js";
import { waiting, walking } from "../model/traffic.js";
import { turtles } from "../model/turtles.js";
import { links } from "./links.js";
import { Messages } from "./messages.js";
import { changes, set, shape } from "./primitives.js";
import { degrees, frame, places } from "./layout.js";
import { TurtleShape } from "./turtle.js";

/** Events arrive in batches; without this lag a message would first appear mid-link. */
const BATCH_DELAY = 100;
export const REDUCED_MOTION = matchMedia("(prefers-reduced-motion: reduce)");

export class ClusterDiagram {
  #root = byId("pond");
  #links = shape("g", { "aria-hidden": "true" });
  #nodes = shape("g");
  /** @type {Map<string, TurtleShape>} */
  #shapes = new Map();
  /** @type {Map<string, Point>} */
  #places = new Map();
  /** @type {Turtle[]} */
  #turtles = [];
  #changed = changes();
  #messages = new Messages();
  #choice;

  /** @param {Scene["choice"]} choice */
  constructor(choice) {
    this.#choice = choice;
    this.#root.append(this.#links, this.#nodes, this.#messages.root);
  }

  /** @param {Scene} scene */
  draw(scene) {
    const { state, time, journal, choice, live } = scene;
    const { lab, health, roles, members, faults, clusters, sent } = state;
    const still = [lab, health, roles, members, faults, clusters, sent, scene.isCompact];
    if (this.#changed(...still, choice.turtle, choice.preview)) this.#drawStill(scene);
    const moving = !(REDUCED_MOTION.matches && state.clock.rate === 1 && live);
    for (const { name, role } of this.#turtles) {
      const waits = role && role.role !== "leader" && role.role !== "learner";
      const left = timerLeft(state, name, moving ? time : -Infinity);
      this.#shapes.get(name)?.drawTimer(waits ? left : undefined);
    }
    const walkers = moving && (live || !scene.isStage)
      ? walking(journal, live ? time - BATCH_DELAY : time) : [];
    this.#messages.draw([...walkers, ...waiting(state)], this.#places);
  }

  /** @param {Scene} scene */
  #drawStill({ state, choice, isCompact }) {
    this.#turtles = turtles(state);
    this.#places = places(this.#turtles.map(({ name }) => name), isCompact);
    this.#root.classList.toggle("compact", isCompact);
    set(this.#root, { viewBox: frame([...this.#places.values()], isCompact) });
    const wouldBeCut = (/** @type {string[]} */ ...ends) => isCutBy(choice.preview?.action, ends);
    this.#links.replaceChildren(...links(this.#places, state.faults, wouldBeCut));
    for (const [name, { root }] of this.#shapes) {
      if (this.#places.has(name)) continue;
      root.remove();
      this.#shapes.delete(name);
    }
    for (const turtle of this.#turtles) this.#drawTurtle(turtle);
  }

  /** @param {Turtle} turtle */
  #drawTurtle(turtle) {
    const { name, role } = turtle;
    let drawn = this.#shapes.get(name);
    if (!drawn) {
      drawn = new TurtleShape(name, () => (this.#choice.turtle = name));
      this.#shapes.set(name, drawn);
      this.#nodes.append(drawn.root);
    }
    const middle = { x: 0, y: 0 };
    const at = this.#places.get(name) ?? middle;
    const leader = this.#places.get(role?.leader ?? "");
    const away = leader ? degrees(at, leader) : degrees(middle, at);
    drawn.draw(turtle, {
      at,
      gaze: role?.role === "leader" ? 0 : away + 90,
      chosen: this.#choice.turtle === name,
      doomed: turtle.heard && this.#choice.preview?.without.includes(name) === true,
    });
  }
}

/**
 * @param {import("../panel/action-preview.js").Action | undefined} action
 * @param {string[]} ends of a link
 */
function isCutBy(action, ends) {
  const cuts = action?.verb === "isolate" || action?.verb === "cut";
  return cuts && action.words.every((name) => ends.includes(name));
}
