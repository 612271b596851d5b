// @ts-check
// The stage's large text: a turned-off rule, a violation or an overwrite, and the latest event.

/** @import { Scene } from "../scene.js" */

import { byId, write } from "../../web/text.js";

export class Announcements {
  /** @param {Scene} scene */
  draw({ state: { lab, lesson, alert, news, caption } }) {
    const result = lab?.nodes.length ? lesson?.controls?.guide?.result : undefined;
    show("unsafe", lab?.warning ?? "");
    show("alert", result?.replaceAll("`", "") ?? (alert && `${alert}.`));
    const latest = news.toReversed().map(({ text }) => `${text}.`);
    write(byId("news"), latest.join(" ") || caption);
  }
}

/**
 * @param {string} id
 * @param {string} text
 */
function show(id, text) {
  write(byId(id), text);
  byId(id).hidden = text === "";
}
