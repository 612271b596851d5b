// @ts-check
// What the teacher does: messages, resets, hands, CSV.

import { post, Refusal } from "../web/server.js";
import { byId, element, write } from "../web/text.js";
import { count, who } from "./seat-format.js";

/** @typedef {import("./seat-format.js").Seat} Seat */

/** @typedef {{time: string, offer: {kind: string, name: string}, current: boolean}} AgendaRow */

const EVERYBODY = 0;
const ASKED = "They are asked, unless they have allowed it.";
const KEPT = "Sharing stops; their lab keeps running.";
const REMOVED = "Their lab and progress are deleted.";
const text = /** @type {HTMLInputElement} */ (byId("text"));
const offers = /** @type {HTMLSelectElement} */ (byId("offers"));
const dialog = /** @type {HTMLDialogElement} */ (byId("sure"));

/** @type {Seat | undefined} */
let addressee;

/**
 * Sends a command to the room and shows the result.
 * @param {string} name
 * @param {object} body
 * @param {(answer: any) => string} then
 */
async function give(name, body, then) {
  try {
    write(byId("outcome"), then(await post(`/order/${name}`, body)));
  } catch (failure) {
    const why = failure instanceof Refusal ? failure.message : "the room does not answer";
    write(byId("outcome"), `Not done: ${why}`);
  }
}

/**
 * @param {string} verb
 * @param {string} question
 * @param {() => void} then
 * @param {() => void} [onlyStep] the milder choice of a reset
 */
function ifSure(verb, question, then, onlyStep) {
  byId("only-step").hidden = !onlyStep;
  write(byId("question"), question);
  write(byId("yes"), verb);
  dialog.returnValue = "";
  dialog.onclose = () => {
    if (dialog.returnValue === "yes") then();
    if (dialog.returnValue === "step") onlyStep?.();
  };
  dialog.showModal();
}

/** @param {Seat} [seat] */
function address(seat) {
  addressee = seat;
  write(byId("whom"), `To ${seat ? who(seat) : "everybody"}`);
  byId("to-all").hidden = !seat;
  text.focus();
}

function say() {
  const to = addressee;
  give("say", { seat: to?.seat ?? EVERYBODY, text: text.value }, ({ seats }) => {
    text.value = "";
    return `Sent to ${to ? who(to) : count(seats, "seat")}.`;
  });
}

/** @param {{kind: string, name: string}[]} all the same for as long as the room is open */
export function listOffers(all) {
  if (offers.length > 0) return;
  offers.append(...all.map(({ kind, name }) => element("option", {}, `${kind} ${name}`)));
}

/** @param {AgendaRow[]} rows the same items for as long as the room is open */
export function showAgenda(rows) {
  byId("plan").hidden = rows.length === 0;
  if (byId("agenda").childElementCount === 0) {
    byId("agenda").append(...rows.map(({ time, offer: { kind, name } }, i) => {
      // This page may be projected, so it does not name an incident.
      const label = `${time} ${{ lesson: name, talk: `talk: ${name}` }[kind] ?? kind}`;
      const button = element("button", { type: "button", title: name }, label);
      button.onclick = () =>
        give("next", { item: i + 1 }, ({ seats }) => `Sent ${label} to ${count(seats, "seat")}.`);
      return element("li", {}, button);
    }));
  }
  byId("agenda").querySelectorAll("button").forEach((button, i) => {
    button.ariaPressed = String(rows[i]?.current);
  });
}

/** @param {boolean} steps whether it has a line for each seat and step */
function save(steps) {
  const name = steps ? "steps.csv" : "room.csv";
  give("export", { steps }, ({ csv }) => {
    // Without a BOM some spreadsheets do not take the file for UTF-8.
    const href = URL.createObjectURL(new Blob(["\ufeff", csv], { type: "text/csv" }));
    element("a", { href, download: name }).click();
    URL.revokeObjectURL(href);
    return `Saved as ${name}.`;
  });
}

/** @type {import("./table.js").Actions} */
export const actions = {
  view: (seat) => void window.open(seat.details.view, "_blank", "noopener"),
  say: address,
  lower: (seat) => give("lower", { seat: seat.seat }, () => `Lowered the hand of ${who(seat)}.`),
  reset: (seat) =>
    ifSure(
      "Reset",
      `Reset ${seat.lesson} for ${who(seat)}? ${seat.details.view ? "" : ASKED}`,
      () => give("reset", { seat: seat.seat }, () => `Sent the reset to ${who(seat)}.`),
      () => give("retry", { seat: seat.seat }, () => `Sent the step's reset to ${who(seat)}.`),
    ),
  dismiss: (seat) =>
    ifSure("Dismiss", `Dismiss ${who(seat)}? ${seat.details.view ? REMOVED : KEPT}`, () =>
      give("dismiss", { seat: seat.seat, reason: "" }, () => `Dismissed ${who(seat)}.`),
    ),
};

byId("saying").onsubmit = (event) => {
  event.preventDefault();
  say();
};
byId("offering").onsubmit = (event) => {
  event.preventDefault();
  const [kind, name] = offers.value.split(" ");
  const engine = /** @type {HTMLSelectElement} */ (byId("engine")).value;
  give("offer", { kind, name, engine }, ({ seats }) =>
    `Offered ${name} to ${count(seats, "seat")}.`);
};
byId("to-all").onclick = () => address();
byId("export").onclick = () => save(false);
byId("export-steps").onclick = () => save(true);
