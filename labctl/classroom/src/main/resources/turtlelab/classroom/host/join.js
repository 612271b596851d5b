// @ts-check
// Takes a seat, or returns to the one that this browser has.

import { post, Refusal, SEAT_TOKEN } from "../web/server.js";
import { byId, write } from "../web/text.js";

const [name, code] = ["name", "code"].map((id) => /** @type {HTMLInputElement} */ (byId(id)));

/** @param {unknown} failure */
function warn(failure) {
  const why = failure instanceof Refusal ? failure.message : "The server does not respond.";
  write(byId("trouble"), why);
}

async function hasSeat() {
  if (!localStorage.getItem(SEAT_TOKEN)) return false;
  return post("/present", {}).then(() => true, () => false);
}

let isJoining = false;
byId("joining").onsubmit = async (event) => {
  event.preventDefault();
  if (isJoining) return; // a second click would take a second seat
  isJoining = true;
  try {
    const { token } = await post("/join", { name: name.value, code: code.value });
    localStorage.setItem(SEAT_TOKEN, token);
    location.assign("/seat");
  } catch (failure) {
    warn(failure);
    isJoining = false;
  }
};

code.value = new URLSearchParams(location.hash.slice(1)).get("code") ?? "";
if (await hasSeat()) {
  location.replace("/seat");
} else {
  byId("joining").hidden = false;
  name.focus();
}
