// @ts-check
// The page is a function of a journal and a time: live, frozen and replay share one path.

import { Announcements } from "./draw/announcements.js";
import { Graphs } from "./draw/graphs.js";
import { Headline } from "./draw/headline.js";
import { Lists } from "./draw/lists.js";
import { Logs } from "./draw/logs.js";
import { Pond, REDUCED_MOTION } from "./draw/diagram.js";
import { Sequence } from "./draw/sequence.js";
import { Timeline } from "./draw/timeline.js";
import { Playhead } from "./model/playhead.js";
import { CommandBox } from "./panel/console.js";
import { CoursePanel } from "./panel/course.js";
import { IncidentPanel } from "./panel/incident.js";
import { Hands } from "./panel/actions.js";
import { listenToKeys } from "./panel/keyboard.js";
import { LessonPanel } from "./panel/lesson.js";
import { offerLooks } from "./panel/theme.js";
import { Replay } from "./panel/replay.js";
import { SlowMotion } from "./panel/slow-motion.js";
import { neededTools, Tools } from "./panel/tools.js";
import { Stream } from "./stream.js";

/** About 30 frames a second, to leave CPU for the nodes. */
const FRAME_PAUSE = 20;
const REDUCED_MOTION_PAUSE = 200;

const stream = new Stream();
const playhead = new Playhead();
/** @type {import("./scene.js").Choice} */
const choice = { turtle: "" };
const slowMotion = new SlowMotion(playhead);
const parts = [
  new Hands(choice, playhead),
  slowMotion,
  new Tools(),
  new Announcements(),
  new LessonPanel(playhead),
  new CoursePanel(playhead),
  new IncidentPanel(),
  new Replay(stream, playhead),
  new Headline(stream),
  new Pond(choice),
  new Graphs(),
  new Logs(),
  new Sequence((message) => slowMotion.createButtons(message)),
  new Lists(playhead),
  new Timeline(playhead),
];

function draw() {
  const pause = REDUCED_MOTION.matches ? REDUCED_MOTION_PAUSE : FRAME_PAUSE;
  setTimeout(() => requestAnimationFrame(draw), pause);
  const { journal } = stream;
  const now = stream.now();
  const time = playhead.time(journal, now);
  const live = playhead.isLive;
  const state = live ? journal.latest : journal.stateAt(time);
  const { latest } = journal;
  const isStage = latest.clock.rate < 1 || neededTools(latest)?.includes("stage") === true;
  for (const part of parts) part.draw({ journal, now, time, live, state, choice, isStage });
}

offerLooks();
listenToKeys();
requestAnimationFrame(draw);
void stream.follow();
void new CommandBox().follow();
