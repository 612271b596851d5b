// @ts-check
// How a page calls its server. The token leaves the address bar at once and lives for the tab.

/** Where a hosted seat's token is kept, so that a closed tab returns to it. */
export const SEAT_TOKEN = "seat-token";

/** Whether this page is that of a seat in a hosted class. */
export const IS_HOSTED = location.pathname === "/seat";

function keepToken() {
  const given = new URLSearchParams(location.hash.slice(1)).get("token");
  if (given === null) return false;
  sessionStorage.setItem("token", given.replace(/\W/g, ""));
  history.replaceState(null, "", location.pathname + location.search);
  return true;
}

keepToken();
// A restarted server's URL differs only in the fragment, which does not trigger a page load.
addEventListener("hashchange", () => keepToken() && location.reload());

/** An error response from the server. */
export class Refusal extends Error {}

/**
 * A GET.
 * @param {string} path
 * @param {{headers?: Record<string, string>, signal?: AbortSignal}} more
 * @throws {Refusal} with the server's message
 */
export function read(path, more = {}) {
  return call(path, more);
}

/**
 * A POST of JSON, answered by JSON or by nothing.
 * @param {string} path
 * @param {object} body
 * @throws {Refusal} with the server's message
 */
export async function post(path, body) {
  const answer = await call(path, {
    method: "POST",
    headers: { "Content-Type": "application/json" },
    body: JSON.stringify(body),
    // Under "no-referrer" a browser may send the Origin "null", which counts as foreign.
    referrerPolicy: "same-origin",
  });
  const text = await answer.text();
  return text === "" ? undefined : JSON.parse(text);
}

/**
 * @param {string} path
 * @param {RequestInit} request
 */
async function call(path, request) {
  const headers = new Headers(request.headers);
  const token = sessionStorage.getItem("token") ?? localStorage.getItem(SEAT_TOKEN);
  if (token) headers.set("Authorization", `Bearer ${token}`);
  const answer = await fetch(path, { ...request, headers });
  if (!answer.ok) throw new Refusal(await answer.text());
  return answer;
}
