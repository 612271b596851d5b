// @ts-check
// The table of members, which replaces the logs on etcd: it does not show its log entries.

/** @import { Scene } from "../scene.js" */
import { byId, element } from "../../web/text.js";
import { COLUMNS, memberCells } from "../model/member-rows.js";
import { changes } from "./primitives.js";

export class MemberTable {
  #changed = changes();

  /** @param {Scene} scene */
  draw({ state, time }) {
    const { lab, figures, metrics, incident } = state;
    if (!this.#changed(lab, figures, metrics, incident)) return;
    const isEtcd = lab?.engine === "etcd";
    byId("strips").hidden = isEtcd;
    // In an incident the table would name the cause.
    byId("operations").hidden = !isEtcd || incident?.state === "open";
    if (!lab || !isEtcd) return;
    const headings = ["member", ...COLUMNS].map((text) => element("th", { scope: "col" }, text));
    const rows = lab.nodes.map((name) => element("tr", {}, element("th", { scope: "row" }, name),
      ...memberCells(state, name, time).map(({ text, isWarning }) =>
        element("td", {}, isWarning ? element("strong", {}, text) : text))));
    byId("members").replaceChildren(element("thead", {}, element("tr", {}, ...headings)), element("tbody", {}, ...rows));
  }
}
