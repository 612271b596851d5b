// @ts-check
// The list of lessons and incidents, and the teacher's notice, which may offer one of them.

/** @import { Course, CourseItem, Lesson } from "../model/events.js" */
/** @import { Playhead } from "../model/playhead.js" */
/** @import { Scene } from "../scene.js" */
import { byId, element } from "../../web/text.js";
import { changes } from "../draw/primitives.js";
import { button, createAction, ActionPanel } from "./action-preview.js";
import { blocks } from "./prose.js";

const FIRST_LESSON = "first-cluster";
/** The command in the message of a RoomOffer. */
const OFFER = /^labctl ((?:lesson|incident) start .+)$/;

export class CoursePanel {
  #dialog = /** @type {HTMLDialogElement} */ (byId("course"));
  #engine = /** @type {HTMLSelectElement} */ (byId("engine"));
  #panel = new ActionPanel(byId("course-answer"), {
    quiet: () => true,
    onDone: () => this.#dialog.close(),
  });
  #courseChanged = changes();
  #noticeChanged = changes();
  #playhead;

  /** @param {Playhead} playhead */
  constructor(playhead) {
    this.#playhead = playhead;
    byId("course-open").onclick = () => {
      this.#dialog.classList.remove("starting");
      this.#dialog.showModal();
    };
    byId("course-close").onclick = () => this.#dialog.close();
    byId("lesson-start").onclick = () => this.#start("lesson", FIRST_LESSON);
  }

  /** @param {string} command of an offer, or of an item of the agenda */
  accept(command) {
    this.#perform("accept_offer", command);
  }

  /** @param {Scene} scene */
  draw({ journal }) {
    const { course, lesson } = journal.latest;
    if (course && this.#courseChanged(course)) this.#drawCourse(course);
    if (this.#noticeChanged(lesson?.notice)) this.#drawNotice(lesson);
  }

  /**
   * @param {string} kind
   * @param {string} name
   * @param {string} [pack] the file that holds it, unless it is built in
   */
  #start(kind, name, pack) {
    const onEtcd = this.#engine.value === "etcd";
    if (pack) this.accept(`${kind} start ${pack} ${name}${onEtcd ? " --engine etcd" : ""}`);
    else this.#perform(onEtcd ? `${kind}_start_etcd` : `${kind}_start`, name);
  }

  /**
   * @param {string} verb
   * @param {string} word
   */
  #perform(verb, word) {
    this.#playhead.goLive();
    this.#dialog.classList.toggle("starting", verb === "accept_offer");
    if (!this.#dialog.open) this.#dialog.showModal();
    if (!this.#panel.isWaiting) void this.#panel.perform(createAction(verb, word));
  }

  /** @param {Course} course */
  #drawCourse({ lessons, incidents, finished, tracks = [] }) {
    const line = (/** @type {CourseItem & {pack?: string}} */ item) => {
      const kind = lessons.includes(item) ? "lesson" : "incident";
      const done = kind === "lesson" && finished.includes(item.name);
      const start = button(item.title, () => this.#start(kind, item.name, item.pack), { title: item.name });
      const note = element("span", { class: "soft" }, done ? "✓ done" : `${item.minutes} min`);
      if (kind === "lesson") start.append(" ", element("small", { class: "soft" }, item.name));
      return element("li", {}, start, note);
    };
    const list = (/** @type {string} */ title, /** @type {CourseItem[]} */ items) =>
      element("div", {}, element("h3", {}, title), element("ul", {}, ...items.map(line)));
    const byTrack = (/** @type {CourseItem[]} */ items) =>
      [...Map.groupBy(items, ({ track }) => track || "Other")].map(([track, group]) => list(track, group));
    const builtIn = lessons.filter(({ pack }) => !pack);
    const course = tracks.map(({ title, lessons: names }) =>
      list(title, names.flatMap((name) => builtIn.filter((it) => it.name === name))));
    const electives = builtIn.filter(({ name }) => !tracks.some((track) => track.lessons.includes(name)));
    byId("tracks").replaceChildren(...byTrack(lessons.filter(({ pack }) => pack)), ...course, ...byTrack(incidents));
    byId("electives").replaceChildren(...byTrack(electives));
  }

  /** @param {Lesson | undefined} lesson */
  #drawNotice(lesson) {
    byId("notice").hidden = !lesson?.notice;
    byId("notice-text").replaceChildren(...blocks(lesson, lesson?.notice));
    for (const code of byId("notice-text").querySelectorAll("code")) {
      const [, words] = OFFER.exec(code.textContent ?? "") ?? [];
      const title = "Replaces the lab of your present lesson";
      if (words) code.after(" ", button("Accept", () => this.accept(words), { title, class: "main" }));
    }
  }
}
