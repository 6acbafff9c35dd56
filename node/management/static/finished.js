// The jobs that have ended, as `GET /work/ended` lists them.

import { actor, age, badge, code, element, empty, link, muted, scrolling, section, table, title, typeLink, withCode } from "./elements";
import { get } from "./requests";

const POLL_MS = 5000; // each request reads the journal
const PAGE_MAX = 50;
const LATEST_MAX = 5;
const TONES = { done: "good", failed: "bad" };

let latest = null; // the last read for an entity's page, which polls more often

const utc = (seconds) => `${new Date(seconds * 1000).toISOString().slice(0, 19).replace("T", " ")} UTC`;
const given = (query) => Object.fromEntries(Object.entries(query).filter(([, value]) => value));

function list(found, { hasActors, isFirst }) {
  const columns = [
    hasActors && ["Actor", "wrap", (row) => actor(row.name)],
    ["Job", "wrap", (row) => code(row.job)],
    ["Outcome", "", (row) => badge(row.outcome, TONES[row.outcome] ?? "warn")],
    ["Ended", "", (row) => [utc(row.ended_at), " ", muted(`${age(Math.max(0, row.ago_s))} ago`)]],
    found.items.some((row) => row.error) && ["Error", "wrap", (row) => row.error && code(row.error)],
  ];
  const isAll = isFirst && !found.next;
  const none = empty(isAll ? "No finished job is stored." : "There is none on this page.");
  return [empty(withCode(found.reach)), found.items.length ? scrolling(table(columns.filter(Boolean), found.items)) : none];
}

// The section of an entity's or singleton's page, and when it was read.
export async function latestFinished(type, id, isStored) {
  const query = given({ type, id, limit: LATEST_MAX });
  const key = JSON.stringify(query);
  if (latest?.key !== key || Date.now() - latest.readAt >= POLL_MS) {
    const readAt = Date.now();
    latest = { key, readAt, found: await get("work/ended", query) };
  }
  const { found, readAt } = latest;
  if (!isStored && !found.items.length) return {}; // outcomes can outlast all other data
  const more = found.next && element("nav", "", link(given({ finished: type, id }), "List all ›"));
  return { content: section("Finished jobs", list(found, { isFirst: true }), more), readAt };
}

export async function finishedPage(type, view) {
  const [id, after] = [view.get("id"), view.get("after")];
  const found = await get("work/ended", given({ type, id, after, limit: PAGE_MAX }));
  const first = given({ finished: type, id });
  const links = element("nav", "", after && link(first, "Latest"), found.next && link({ ...first, after: found.next }, "Earlier ›"));
  const heading = title(id ? actor(`${type}/${id}`) : typeLink(type), muted(" finished jobs"));
  return { content: [heading, element("section", "", links, list(found, { hasActors: !id, isFirst: !after }))], pollMs: POLL_MS };
}
