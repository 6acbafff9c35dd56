// Requests to the member, and the token that they carry.

import { byId, show } from "./elements";

const TIMEOUT_MS = 40000;
const WRONG_TOKEN = "That token is wrong.";
const OLD_TOKEN = "The member no longer accepts this page's token. It may have been rotated.";

let isUntried = false; // the token has just been entered

// No member has answered: the connection failed, or a proxy replied in its place.
export class NoReply extends Error {}

const token = () => sessionStorage.getItem("token");

export const isLocked = () => !byId("unlock").hidden;

// The token's form replaces the rest of the page.
function setLocked(locked) {
  if (locked === isLocked()) return;
  byId("unlock").hidden = !locked;
  document.body.classList.toggle("is-locked", locked);
  if (locked) byId("token").focus();
}

async function request(url, timeoutMs) {
  const sent = token();
  const headers = sent ? { Authorization: `Bearer ${sent}` } : {};
  const response = await fetch(url, { headers, signal: AbortSignal.timeout(timeoutMs) });
  if (sent !== token()) return request(url, timeoutMs); // this response says nothing about the new token
  if (response.ok) {
    isUntried = false;
    setLocked(false);
  }
  if (response.status === 401) {
    sessionStorage.removeItem("token");
    if (sent) show("refusal", isUntried ? WRONG_TOKEN : OLD_TOKEN);
    setLocked(true);
  }
  return response;
}

// Throws `NoReply`, or the member's error with the status as its `cause`.
export async function get(route, query = {}, timeoutMs = TIMEOUT_MS) {
  let response, body;
  try {
    response = await request(`${route}?${new URLSearchParams(query)}`, timeoutMs);
    body = await response.json();
  } catch {
    throw new NoReply(response?.ok === false ? `${location.host} replies with status ${response.status}` : `${location.host} does not reply`);
  }
  if (!response.ok) throw new Error(body.error, { cause: response.status });
  return body;
}

export function useToken(text) {
  const isValid = /^[ -~]+$/.test(text); // a header can hold nothing else
  if (isValid) {
    sessionStorage.setItem("token", text);
    isUntried = true;
  }
  show("refusal", !isValid && WRONG_TOKEN);
}
