// @ts-check
// The page is a function of a journal and a time: live, frozen and replay share one path.

import { Announcements } from "./draw/announcements.js";
import { Graphs } from "./draw/graphs.js";
import { Headline } from "./draw/headline.js";
import { Lists } from "./draw/lists.js";
import { Logs } from "./draw/logs.js";
import { MemberTable } from "./draw/members.js";
import { ClusterDiagram, REDUCED_MOTION } from "./draw/diagram.js";
import { Sequence } from "./draw/sequence.js";
import { Timeline } from "./draw/timeline.js";
import { Playhead } from "./model/playhead.js";
import { CommandBox } from "./panel/console.js";
import { CoursePanel } from "./panel/course.js";
import { IncidentPanel } from "./panel/incident.js";
import { ActionBar } from "./panel/actions.js";
import { listenToKeys } from "./panel/keyboard.js";
import { LessonPanel } from "./panel/lesson.js";
import { setUpAppearance } from "./panel/theme.js";
import { Replay } from "./panel/replay.js";
import { SeatPanel } from "./panel/seat.js";
import { SetupOverlay } from "./panel/setup.js";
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
const box = new CommandBox();
const course = new CoursePanel(playhead);
const lesson = new LessonPanel(playhead, box);
const parts = [
  box.layout,
  new SeatPanel((command) => course.accept(command)),
  new ActionBar(choice, playhead),
  slowMotion,
  new Tools(),
  new Announcements(),
  lesson,
  new SetupOverlay(),
  course,
  new IncidentPanel(),
  new Replay(stream, playhead),
  new Headline(stream),
  new ClusterDiagram(choice),
  new Graphs(),
  new Logs(choice),
  new MemberTable(),
  new Sequence((message) => slowMotion.createButtons(message), (move) => lesson.undo(move)),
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
  // Every lesson's setup slows the clock for its first election, which is no reason to change the layout.
  const isSlowed = latest.clock.rate < 1 && !latest.lesson?.controls?.guide?.settingUp;
  const isStage = isSlowed || neededTools(latest)?.includes("stage") === true;
  const isCompact = isStage || box.layout.isOpen;
  for (const part of parts) part.draw({ journal, now, time, live, state, choice, isStage, isCompact });
}

setUpAppearance();
listenToKeys();
requestAnimationFrame(draw);
void stream.follow();
void box.follow();
