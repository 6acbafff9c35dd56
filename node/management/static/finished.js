// The jobs that have ended, as `GET /work/ended` lists them.

import { actor, age, badge, bold, code, element, empty, link, muted, scrolling, section, table, title, typeLink, withCode } from "./elements";
import { get } from "./requests";

const POLL_MS = 5000; // each request reads the journal
const PAGE_MAX = 50;
const LATEST_MAX = 5;
const READS_MAX = 10; // for one page: each passes over a bounded number of jobs that a filter rejects
const OUTCOMES = ["done", "failed", "cancelled"];
const TONES = { done: "good", failed: "bad" };

let latest = null; // the last read for an entity's page, which polls more often

const utc = (seconds) => `${new Date(seconds * 1000).toISOString().slice(0, 19).replace("T", " ")} UTC`;
const given = (query) => Object.fromEntries(Object.entries(query).filter(([, value]) => value));

async function read(query) {
  let found = await get("work/ended", given(query));
  for (let reads = 1; reads < READS_MAX && found.next && found.items.length < query.limit; reads += 1) {
    const more = await get("work/ended", given({ ...query, after: found.next, limit: query.limit - found.items.length }));
    found = { ...more, items: [...found.items, ...more.items] };
  }
  return found;
}

// The journal has only a hash of each key, so a key can be looked up, but not listed.
function keyForm(view, key) {
  const input = element("input");
  const attributes = { name: "key", type: "search", placeholder: "A job's key", "aria-label": "A job's key", autocomplete: "off", value: key ?? "" };
  for (const [name, value] of Object.entries(attributes)) input.setAttribute(name, value);
  const form = element("form", "", input, element("button", "", "Look up"), muted("Keys are stored only as hashes. Enter one to see how its job has ended."));
  form.setAttribute("data-view", new URLSearchParams(given(view)));
  return form;
}

function list(found, { hasActors, isFirst, isFiltered }) {
  const columns = [
    hasActors && ["Actor", "wrap", (row) => actor(row.name)],
    ["Job", "wrap", (row) => code(row.job)],
    found.items.some((row) => row.key) && ["Key", "wrap", (row) => code(row.key)],
    ["Outcome", "", (row) => badge(row.outcome, TONES[row.outcome] ?? "warn")],
    ["Ended", "", (row) => [utc(row.ended_at), " ", muted(`${age(Math.max(0, row.ago_s))} ago`)]],
    found.items.some((row) => row.error) && ["Error", "wrap", (row) => row.error && code(row.error)],
  ];
  const isAll = isFirst && !found.next;
  const none = empty(isAll ? `No ${isFiltered ? "such" : "finished"} job is stored.` : "There is none on this page.");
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
  const canHaveJobs = isStored && found.jobs?.length !== 0;
  if (!canHaveJobs && !found.items.length) return {}; // outcomes can outlast all other data
  const more = found.next && element("nav", "", link(given({ finished: type, id }), "List all ›"));
  const lookUp = found.items.length > 0 && keyForm({ finished: type, id });
  return { content: section("Finished jobs", list(found, { isFirst: true }), more, lookUp), readAt };
}

export async function finishedPage(type, view) {
  const [id, key, outcome, after] = ["id", "key", "outcome", "after"].map((name) => view.get(name));
  const found = await read({ type, id, key, outcome, after, limit: PAGE_MAX });
  const first = given({ finished: type, id, key, outcome });
  const choice = (each) => (each === (outcome ?? "") ? bold(each || "All") : link(given({ ...first, outcome: each }), each || "All"));
  const pages = () => element("nav", "pages", after && link(first, "Latest"), found.next && link({ ...first, after: found.next }, "Earlier ›"));
  const heading = title(id ? actor(`${type}/${id}`) : typeLink(type), muted(" finished jobs"));
  const body = [
    keyForm({ finished: type, id }, key),
    element("nav", "outcomes", muted("Outcome:"), ["", ...OUTCOMES].map(choice)),
    pages(),
    list(found, { hasActors: !id, isFirst: !after, isFiltered: key || outcome }),
    found.items.length > LATEST_MAX && pages(),
  ];
  return { content: [heading, element("section", "", body)], pollMs: POLL_MS };
}
