// @ts-check
// The menu of the faults that have no button, and the dialog that picks a group to partition.

import { byId, element } from "../../web/text.js";

const GROUP = "group";
const ON_A_NODE = {
  drop_inbound: "One-way: drop inbound",
  drop_outbound: "One-way: drop outbound",
  disk_slow: "Slow disk",
  disk_full: "Full disk",
};

export class FaultMenu {
  root = element("select", { "aria-label": "More faults", "data-tool": "fault" });

  /** @param {(verb: string, ...words: string[]) => void} propose */
  constructor(propose) {
    const dialog = /** @type {HTMLDialogElement} */ (byId("group"));
    this.root.onchange = () => {
      const [verb, ...words] = this.root.value.split(" ");
      this.root.value = "";
      if (verb === GROUP) dialog.showModal();
      else propose(verb, ...words);
    };
    byId("group-cancel").onclick = () => dialog.close();
    byId("group-preview").onclick = () => {
      const checked = [...dialog.querySelectorAll("input")].filter((box) => box.checked);
      dialog.close();
      propose("partition", checked.map(({ value }) => value).join(","));
    };
  }

  /**
   * @param {string} chosen
   * @param {string[]} others
   */
  offer(chosen, others) {
    const options = [
      ["", "More faults…"],
      ...Object.entries(ON_A_NODE).map(([verb, label]) => [`${verb} ${chosen}`, label]),
      [GROUP, "Partition a group…"],
      ...others.map((name) => [`cut ${chosen} ${name}`, `Partition from ${name}`]),
    ];
    this.root.disabled = !chosen;
    this.root.replaceChildren(...options.map(([value, it]) => element("option", { value }, it)));
    byId("group-nodes").replaceChildren(...[chosen, ...others].sort().map((name) => {
      const box = element("input", { type: "checkbox", value: name });
      box.checked = name === chosen;
      return element("label", {}, box, ` ${name}`);
    }));
  }
}
