// @ts-check
// The stage's large text: a turned-off rule, a violation or an overwrite, and the latest event.

/** @import { Scene } from "../scene.js" */

import { byId, write } from "../../web/text.js";
import { findCaption } from "../model/lesson-phase.js";
import { leaderProgress } from "../model/log-tails.js";
import { entryName } from "./logs.js";

export class Announcements {
  /** @param {Scene} scene */
  draw({ state }) {
    const { lab, lesson, alert, news } = state;
    const result = lab?.nodes.length ? lesson?.controls?.guide?.result : undefined;
    show("unsafe", lab?.warning ?? "");
    show("alert", result?.replaceAll("`", "") ?? (alert && `${alert}.`));
    const latest = news.toReversed().map(({ text }) => `${text}.`);
    write(byId("news"), describeUncommitted(state) || latest.join(" ") || findCaption(state));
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

/**
 * Figure 8's moment is no event: the leader knows of a majority for an older entry, and commits nothing.
 * @param {Scene["state"]} state
 */
function describeUncommitted(state) {
  const progress = leaderProgress(state);
  const log = progress && state.logs.get(progress.name);
  if (!progress || !log || state.members.some((it) => it.learner)) return "";
  const matches = [log.last ?? 0, ...progress.peers.map((it) => it.matchIndex)].sort((one, other) => other - one);
  const entry = log.entries?.find((it) => it.index === matches[Math.floor(matches.length / 2)]);
  const term = state.roles.get(progress.name)?.term ?? 0;
  if (!entry || entry.index <= log.commit || entry.term >= term) return "";
  return `“${entryName(entry)}” is on a majority, but not committed: it is from term ${entry.term}, `
    + `and ${progress.name} leads term ${term}.`;
}
