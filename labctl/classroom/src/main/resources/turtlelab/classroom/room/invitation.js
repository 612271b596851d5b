// @ts-check
// The link of a hosted class, with its QR code.

import { byId, write } from "../web/text.js";

/**
 * @param {string} link empty unless the room hosts labs
 * @param {string[]} rows a "1" for each dark module
 */
export function showLink(link, rows) {
  byId("linking").hidden = link === "";
  byId("joining").hidden = link !== "";
  if (byId("link").textContent === link) return;
  write(byId("link"), link);
  const canvas = /** @type {HTMLCanvasElement} */ (byId("qr"));
  canvas.width = canvas.height = rows.length;
  const pen = canvas.getContext("2d");
  rows.forEach((row, y) => [...row].forEach((module, x) => {
    if (!pen) return;
    pen.fillStyle = module === "1" ? "#000" : "#fff";
    pen.fillRect(x, y, 1, 1);
  }));
}
