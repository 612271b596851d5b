// @ts-check
// A recorded run in one file: the stage, and steps in both directions.

/** @import { Seen } from "./model/events.js" */

import { byId, element, write } from "../web/text.js";
import { Announcements } from "./draw/announcements.js";
import { ClusterDiagram } from "./draw/diagram.js";
import { Logs } from "./draw/logs.js";
import { Sequence } from "./draw/sequence.js";
import { Journal } from "./model/journal.js";
import { replayStops } from "./model/replay-stops.js";
import { listenToKeys } from "./panel/keyboard.js";

/** @type {Seen[]} */
const events = JSON.parse(byId("events").textContent ?? "[]");
const journal = new Journal({ keepsAll: true });
journal.add(events, events.at(-1)?.at ?? 0);

const stops = replayStops(events);
const choice = { turtle: "" };
const parts = [new Announcements(), new ClusterDiagram(choice), new Logs(choice), new Sequence()];
const slider = /** @type {HTMLInputElement} */ (byId("position"));

/** @param {number} wanted */
function show(wanted) {
  const position = Math.max(0, Math.min(stops.length - 1, wanted));
  const time = stops[position] ?? 0;
  const state = journal.stateAt(time);
  for (const part of parts) {
    part.draw({ journal, now: time, time, live: false, state, choice, isStage: true, isCompact: true });
  }
  const { lesson, changes: [key] } = state;
  write(byId("where"), lesson?.name ? `${lesson.title}, step ${lesson.step}` : "");
  const change = key?.type === "key" ? `${key.key} = ${key.value ?? "(deleted)"}` : "";
  write(byId("latest-key"), change && `Latest write: ${change}`);
  write(byId("count"), `${position + 1} of ${stops.length}`);
  slider.valueAsNumber = position;
}

/** Marks the first stop of each step on the slider, and gives it a button. */
function markSteps() {
  let last = 0;
  stops.forEach((time, position) => {
    const step = journal.stateAt(time).lesson?.step ?? 0;
    if (step > last) {
      const jump = element("button", { type: "button" }, `Step ${step}`);
      jump.onclick = () => show(position);
      byId("marks").append(jump);
      byId("ticks").append(element("option", { value: position }));
      last = step;
    }
  });
}

markSteps();
slider.max = String(stops.length - 1);
slider.oninput = () => show(slider.valueAsNumber);
byId("first").onclick = () => show(0);
byId("previous").onclick = () => show(slider.valueAsNumber - 1);
byId("next").onclick = () => show(slider.valueAsNumber + 1);
byId("last").onclick = () => show(Infinity);
listenToKeys();
show(0);
