// @ts-check
// The page's own client: put, get and delete.

import { byId } from "../../web/text.js";

/** @param {(verb: string, ...words: string[]) => void} send to the chosen turtle */
export function setUpClient(send) {
  const [key, value, serializable] = ["key", "value", "serializable"].map(
    (id) => /** @type {HTMLInputElement} */ (byId(id)),
  );
  byId("client").onsubmit = (event) => {
    event.preventDefault();
    send("put", key.value, value.value);
  };
  byId("get").onclick = () =>
    key.reportValidity() && send(serializable.checked ? "get_serializable" : "get", key.value);
  byId("delete").onclick = () => key.reportValidity() && send("delete", key.value);
}
