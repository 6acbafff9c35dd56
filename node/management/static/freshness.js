// How old the page's data is. The header speaks for the overview's poll, and what is read apart from that has its own age.

import { age, badge, byId, element, member, muted, show } from "./elements";
import { isLocked } from "./requests";

const STALE_MS = 3500;
export const LATE_MS = 15000; // more than the longest interval between two reads
const OTHERS_MAX = 5;

const readAt = new Map(); // by the id of the element that shows the age
let updatedAt = null;
let failure = "";
let others = [];

// `at` is when the data was asked for, or null if none is shown.
export function dated(id, at) {
  readAt.set(id, at);
  draw();
}

export function updated({ self, members }) {
  const own = members.find((row) => row.address === self.address)?.http;
  others = members.filter((row) => row.report === "fresh" && row.http && row.http !== own).slice(0, OTHERS_MAX);
  updatedAt = Date.now();
  failed("");
}

export function failed(why) {
  failure = why;
  if (isLocked()) updatedAt = null; // the form hides the data
  draw();
}

function otherDashboard(row, at) {
  const anchor = element("a", "", row.http);
  anchor.href = `http://${row.http}/${location.hash}`;
  return [at > 0 && ", ", member(row.address), " at ", anchor];
}

function ageOf(at) {
  const ageMs = Date.now() - at;
  const text = `read ${age(Math.ceil(ageMs / 1000))} ago`;
  return ageMs > LATE_MS ? badge(text, "warn") : muted(text);
}

function draw() {
  const ageMs = updatedAt == null ? null : Date.now() - updatedAt;
  const isStale = failure !== "" || ageMs > STALE_MS;
  const text = ageMs == null ? "No data has arrived" : `This page is out of date: the last update came ${age(ageMs / 1000)} ago`;
  const remedy = others.length ? ["Try ", others.map(otherDashboard), "."] : "Try another member's dashboard.";
  document.body.classList.toggle("is-stale", isStale);
  byId("stale").hidden = !isStale;
  show("stale", isStale && [`${text}. `, `${failure || "The member has not replied yet"}. `, remedy]);
  byId("freshness").className = `badge ${isStale ? "bad" : ageMs == null ? "" : "good"}`;
  byId("freshness").textContent = isStale ? "Stale" : isLocked() ? "Locked" : ageMs == null ? "Connecting" : "Live";
  for (const [id, at] of readAt) show(id, at != null && ageOf(at));
}

setInterval(draw, 500);
