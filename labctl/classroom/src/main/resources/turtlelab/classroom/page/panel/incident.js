// @ts-check
// The incident panel: pager, clock, points, hints, and the report at the end.

/** @import { Incident } from "../model/events.js" */
/** @import { Scene } from "../scene.js" */
import { byId, element, write } from "../../web/text.js";
import { changes } from "../draw/primitives.js";
import { createAction, ActionPanel } from "./action-preview.js";

const TITLES = { open: "Pager", repaired: "Repaired", "given-up": "Given up" };

export class IncidentPanel {
  #panel = new ActionPanel(byId("incident-answer"), { quiet: () => true });
  #changed = changes();
  #stateChanged = changes();
  #textChanged = changes();

  constructor() {
    byId("incident-finish").onclick = () => this.#panel.perform(createAction("incident_finish"));
    byId("incident-hint").onclick = () => this.#panel.propose(createAction("incident_hint"));
    byId("incident-give-up").onclick = () => this.#panel.propose(createAction("incident_give_up"));
  }

  /** @param {Scene} scene */
  draw({ journal, now }) {
    const { incident } = journal.latest;
    if (incident) write(byId("incident-clock"), elapsed((incident.ended ?? now) - incident.began));
    if (!this.#changed(incident)) return;
    byId("incident").hidden = !incident;
    if (!incident) return;
    const { began, state, hints, points, costs } = incident;
    write(byId("points"), `${points} points`);
    write(byId("costs"), [`Par: ${incident.par}`, ...costs].join("; "));
    if (this.#stateChanged(began, state)) this.#panel.close();
    if (this.#textChanged(began, state, hints.length)) drawText(incident);
  }
}

/** @param {Incident} incident */
function drawText({ state, headline, text, hints, debrief }) {
  write(byId("incident-title"), `${TITLES[state]}: ${headline}`);
  for (const id of ["incident-buttons", "incident-tools"]) byId(id).hidden = state !== "open";
  const open = [text, ...hints.map((hint) => `Hint: ${hint}`)];
  const lines = state === "open" ? open : debrief.slice(1).filter(Boolean);
  byId("pager").replaceChildren(...lines.map((line) => {
    const isHeading = state !== "open" && !line.startsWith(" ");
    const parts = line.split("`").map((part, i) => (i % 2 ? element("code", {}, part) : part));
    return element(isHeading ? "strong" : "p", {}, ...parts);
  }));
}

/** @param {number} millis */
function elapsed(millis) {
  const seconds = Math.max(0, Math.floor(millis / 1000));
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, "0")}`;
}
