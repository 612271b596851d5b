// @ts-check
// The action buttons for the selected turtle and the lab. They act on the live state.

/** @import { Fault } from "../model/events.js" */
/** @import { Playhead } from "../model/playhead.js" */
/** @import { Turtle } from "../model/turtles.js" */
/** @import { Choice, Scene } from "../scene.js" */
import { byId, write } from "../../web/text.js";
import { changes } from "../draw/primitives.js";
import { isPredicting } from "../model/lesson-phase.js";
import { NOTHING } from "../model/state.js";
import { turtles } from "../model/turtles.js";
import { button, createAction, ActionPanel } from "./action-preview.js";
import { setUpClient } from "./client.js";
import { FaultMenu } from "./fault-menu.js";
import { NodeMenu } from "./node-menu.js";

/** @type {[label: string, verb: string, fits: (turtle: Turtle) => boolean][]} */
const ON_A_TURTLE = [
  ["Kill", "kill", ({ condition }) => condition !== "stopped"],
  ["Start", "start", ({ condition }) => condition === "stopped" || condition === "unknown"],
  ["Pause", "pause", ({ condition }) => condition !== "stopped" && condition !== "paused"],
  ["Resume", "resume", ({ condition }) => condition === "paused"],
  ["Isolate", "isolate", () => true],
  ["Add latency", "slow", () => true],
  ["Time out now", "time_timeout", canCampaign],
  ["Make leader", "lead", canCampaign],
  ["Remove", "remove", ({ outside }) => !outside],
  ["Rejoin", "replace", ({ outside }) => outside],
];

/** @type {Record<string, string>} The group of controls by verb; all others inject a fault. */
const TOOLS = {
  kill: "process",
  start: "process",
  time_timeout: "timeout",
  lead: "members",
  remove: "members",
  replace: "members",
};

/** @param {Turtle} turtle */
function canCampaign({ role, learner }) {
  return !!role && role.role !== "leader" && !learner;
}

export class ActionBar {
  #menu = new FaultMenu((verb, ...words) => this.#propose(verb, ...words));
  #nodeMenu = new NodeMenu();
  #changed = changes();
  #choiceChanged = changes();
  #exerciseChanged = changes();
  #namesChanged = changes();
  #faultsChanged = changes();
  #pendingRequest = new ActionPanel(byId("client-answer"));
  #latest = NOTHING;
  #buttons;
  #panel;
  #playhead;

  /**
   * @param {Choice} choice
   * @param {Playhead} playhead
   */
  constructor(choice, playhead) {
    this.#playhead = playhead;
    this.#panel = new ActionPanel(byId("answer"), {
      onPreview: (preview) => (choice.preview = preview),
      quiet: (verb) => ["time_timeout", "start", "add", "replace"].includes(verb),
      conceals: ({ verb, words }) => {
        const warnings = this.#latest.lesson?.controls?.guide?.warnings ?? {};
        return isPredicting(this.#latest) && !(verb in warnings || `${verb} ${words.at(-1)}` in warnings);
      },
    });
    this.#buttons = ON_A_TURTLE.map(([label, verb, fits]) => ({
      fits,
      made: button(label, () => this.#propose(verb, choice.turtle), {
        "data-tool": TOOLS[verb] ?? "fault",
        "data-verb": verb,
      }),
    }));
    setUpClient((verb, ...words) => {
      playhead.goLive();
      const action = createAction(verb, choice.turtle, ...words);
      // While time is paused a request outlasts other actions, so it has a place of its own.
      const place = this.#latest.clock.rate === 0 ? this.#pendingRequest : this.#panel;
      const endsStep = this.#latest.lesson?.controls?.guide?.warnings[`${verb} ${words[0]}`];
      void (endsStep ? place.propose(action) : place.perform(action));
    });
    const made = this.#buttons.map((each) => each.made);
    byId("deeds").append(...made, this.#menu.root);
    byId("add").onclick = () => this.#propose("add");
  }

  /** @param {Scene} scene */
  draw({ journal: { latest }, choice }) {
    const { lab, health, roles, members, faults } = latest;
    if (lab?.nodes.length === 0 && this.#latest.lab !== lab) this.#pendingRequest.close();
    if (this.#exerciseChanged(latest.lesson?.controls?.began, latest.incident?.began)) this.#panel.close();
    this.#latest = latest;
    if (this.#faultsChanged(faults)) this.#drawFaults(faults);
    if (this.#changed(lab, health, roles, members, choice.turtle)) this.#drawChoice(choice);
    this.#nodeMenu.draw();
  }

  /** @param {Choice} choice */
  #drawChoice(choice) {
    const latest = this.#latest;
    const all = turtles(latest);
    const chosen = all.find(({ name }) => name === choice.turtle) ?? all.at(0);
    choice.turtle = chosen?.name ?? "";
    byId("hands").classList.toggle("absent", !chosen);
    for (const id of ["chosen", "deeds-title"]) write(byId(id), choice.turtle);
    // A removed member cannot start on its data. In a lesson, a node may be outside because it has yet to join.
    const isRemoved = chosen?.outside && !chosen.heard && latest.logs.has(chosen.name) && !latest.lesson?.name;
    for (const { fits, made } of this.#buttons) {
      made.hidden = !chosen || !fits(chosen) || Boolean(isRemoved && made.dataset.verb !== "replace");
    }
    this.#menu.root.hidden = Boolean(isRemoved);
    const others = (latest.lab?.nodes ?? []).filter((name) => name !== choice.turtle);
    if (this.#namesChanged(choice.turtle, ...others)) this.#menu.offer(choice.turtle, others);
    if (this.#choiceChanged(choice.turtle) && choice.preview) this.#panel.close();
  }

  /** @param {Fault[]} faults */
  #drawFaults(faults) {
    const each = faults.map(({ id, words }) => {
      const label = `Heal: ${words.replaceAll("turtle", "t")}`;
      return button(label, () => this.#propose("heal", id), { class: "heal", title: words });
    });
    const all = button("Heal all", () => this.#propose("heal_all"), { class: "heal" });
    byId("faults").replaceChildren(...(faults.length > 1 ? [all] : []), ...each);
  }

  /**
   * @param {string} verb
   * @param {...(string | number)} words
   */
  #propose(verb, ...words) {
    this.#nodeMenu.close();
    this.#playhead.goLive();
    void this.#panel.propose(createAction(verb, ...words));
  }
}
