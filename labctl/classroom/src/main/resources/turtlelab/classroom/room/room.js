// @ts-check
// Polls the roster every second, and warns when it is stale.

import { post, Refusal } from "../web/server.js";
import { byId, element, write } from "../web/text.js";
import { showLink } from "./invitation.js";
import { actions, listOffers, showAgenda } from "./teacher-actions.js";
import { showPredictions } from "./predictions.js";
import { Table } from "./table.js";
import { byLesson, summary } from "./seat-format.js";

const PAUSE_MILLIS = 1000;
const TIMEOUT_MILLIS = 10_000;
const table = new Table(/** @type {HTMLTableElement} */ (byId("table")), actions);
let heard = new Date();

/**
 * @param {{address: string, code: string, seats: import("./seat-format.js").Seat[],
 *   predictions: import("./predictions.js").Tally[], offers: {kind: string, name: string}[],
 *   agenda: import("./teacher-actions.js").AgendaRow[], link: string, qr: string[]}} room
 */
function show({ address, code, seats, predictions, offers, agenda, link, qr }) {
  showLink(link, qr);
  showAgenda(agenda);
  write(byId("address"), address);
  write(byId("code"), code);
  write(byId("summary"), summary(seats));
  document.title = `${summary(seats)} · The room`;
  document.body.classList.toggle("attended", seats.length > 0);
  byId("nobody").hidden = seats.length > 0;
  byId("table").hidden = seats.length === 0;
  const lessons = byLesson(seats);
  if (byId("lessons").textContent !== lessons.join("")) {
    byId("lessons").replaceChildren(...lessons.map((line) => element("li", {}, line)));
  }
  table.show(seats);
  showPredictions(predictions);
  listOffers(offers);
}

/** @param {string} sentence empty when all is well */
function warn(sentence) {
  write(byId("trouble"), sentence);
  byId("trouble").hidden = sentence === "";
  document.body.classList.toggle("stale", sentence !== "");
}

async function follow() {
  const late = new Promise((_, giveUp) => setTimeout(giveUp, TIMEOUT_MILLIS));
  try {
    show(await Promise.race([post("/order/show", {}), late]));
    heard = new Date();
    warn("");
  } catch (failure) {
    const gone = `Disconnected since ${heard.toLocaleTimeString()}. All labs keep running.`;
    warn(failure instanceof Refusal ? failure.message : gone);
  }
  setTimeout(follow, PAUSE_MILLIS);
}

// For a projector: the class sees how to join, and not who is stuck.
byId("project").onclick = () => {
  const projected = document.body.classList.toggle("projected");
  byId("project").setAttribute("aria-pressed", String(projected));
};

follow();
