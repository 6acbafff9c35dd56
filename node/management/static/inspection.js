// The pages of an entity, a type and a search, which the URL's fragment selects, and the token.

import {
  COORDINATOR, actor, age, badge, bold, byId, code, count, element, empty, handlerLabel, labelOf, link, member, messageLabel,
  muted, notice, plural, show, table, typeLink,
} from "./elements";
import { awaits, workTable } from "./work";

const POLL_MS = 2000;
const WORK_POLL_MS = 10000;
const WORK_MAX = 500;
const STATUSES = ["failing", "parked", "postponed", "running", "overdue", "orphaned", "failed", "waiting"];
const TRACEBACK_MS = 3000;
const TIMEOUT_MS = 40000;
const WRONG_TOKEN = "That token is wrong.";
const TONES = { running: "good", stored: "", stopped: "", backoff: "bad", suspended: "bad" };

let view = new URLSearchParams();
let visit = 0; // a response to an earlier visit is dropped
let timer = null;
let tracebackAt = -Infinity;

export const isOverview = () => !Object.keys(PAGES).some((name) => view.has(name));

// Requests

const token = () => sessionStorage.getItem("token");

export const isLocked = () => !byId("unlock").hidden;

// The token's form replaces the rest of the page.
function setLocked(locked) {
  if (locked === isLocked()) return;
  byId("unlock").hidden = !locked;
  document.body.classList.toggle("is-locked", locked);
  if (locked) byId("token").focus();
}

export async function request(url, timeoutMs) {
  const sent = token();
  const headers = sent ? { Authorization: `Bearer ${sent}` } : {};
  const response = await fetch(url, { headers, signal: AbortSignal.timeout(timeoutMs) });
  if (sent !== token()) return request(url, timeoutMs); // this response says nothing about the new token
  if (response.ok) setLocked(false);
  if (response.status === 401) {
    sessionStorage.removeItem("token");
    if (sent) show("refusal", WRONG_TOKEN);
    setLocked(true);
  }
  return response;
}

async function get(route, query) {
  const response = await request(`${route}?${new URLSearchParams(query)}`, TIMEOUT_MS);
  const body = await response.json();
  if (!response.ok) throw new Error(body.error, { cause: response.status });
  return body;
}

function useToken(text) {
  const isValid = /^[ -~]+$/.test(text); // a header can hold nothing else
  if (isValid) sessionStorage.setItem("token", text);
  show("refusal", !isValid && WRONG_TOKEN);
  tracebackAt = -Infinity;
}

// Parts

const section = (title, ...content) => element("section", "", element("h2", "", title), content);
const title = (...content) => element("h2", "title", link({}, "Overview"), muted(" › "), content);
const scrolling = (content) => element("div", "scroll", content);
const status = (row) => badge(row.status, TONES[row.status] ?? "warn");
const hidden = (found) => empty(`Hidden: ${found.restricted}.`);
const gaps = ({ incomplete }) => incomplete.map((each) => notice("warn", ["Incomplete: ", member(each.member), `: ${each.why}.`]));
const message = (row) => [bold(row.message), "data" in row && [" ", code(JSON.stringify(row.data))]];

function failureLine(name, failure) {
  if (!failure) return muted("–");
  return [bold(failure.error), " in ", code(messageLabel(name, failure.during)), muted(`, ${age(failure.ago_s)} ago, ${plural(failure.repeats, "time")}`)];
}

function progress(row) {
  if (row.waiting !== undefined) return `${plural(row.waiting, "job")} waiting in its queue`;
  const due = row.due_in_s > 0 ? `due in ${age(row.due_in_s)}` : `due for ${age(-row.due_in_s)}`;
  const failures = [badge(plural(row.failures, "failure"), "bad"), row.error && [" ", code(row.error)]];
  return [row.status === "pending" ? due : row.status, row.failures > 0 && element("div", "", failures), awaits(row)];
}

const work = (heading, key) => [[heading, "wrap", (row) => key(row.key)], ["Status", "wrap", progress], ["Message", "wrap", message]];
const LISTS = {
  map: ["Map", [["Key", "wrap", (row) => code(JSON.stringify(row.key))], ["Value", "wrap", (row) => code(JSON.stringify(row.data))]]],
  jobs: ["Jobs", work("Key", code)],
  steps: ["Steps", [
    ["Job", "wrap", (row) => code(row.key)],
    ["Step", "wrap", (row) => code(row.name)],
    ["Outcome", "wrap", (row) => [row.status, " ", code(JSON.stringify(row.data))]],
  ]],
  outbox: ["Outbox", work("Recipient", (path) => actor(path))],
  reminders: ["Reminders", work("Key", code)],
  feeds: ["Feeds", [
    ["Name", "wrap", (row) => [code(row.name), row.durable === false && muted(" not durable")]],
    ["Items", "", (row) => (row.first > row.last ? muted("none") : `${count(row.first)} to ${count(row.last)}`)],
    ["Subscribers", "wrap", (row) => [plural(row.processes, "process", "processes"), row.names?.length > 0 && [": ", code(row.names.join(", "))]]],
    ["Last item", "wrap", (row) => ("data" in row ? code(JSON.stringify(row.data)) : muted("–"))],
  ]],
  events: ["Last events", [["Number", "", (row) => count(row.seq)], ["Event", "wrap", message]]],
};

function lists(found) {
  return Object.entries(LISTS).filter(([key]) => found[key]?.count).map(([key, [name, columns]]) => {
    const { rows, count: all } = found[key];
    const part = rows.length < all ? `${rows.length} of ${count(all)}` : count(all);
    return section([name, muted(` ${part}`)], scrolling(table(columns, rows)));
  });
}

function stateOf(found) {
  if ("state" in found) return element("pre", "", JSON.stringify(found.state, null, 2));
  if (found.restricted) return hidden(found);
  if (!found.stored) return empty("There is no instance, and nothing is stored.");
  const replay = link({ inspect: found.name, replay: 1 }, "Replay the events");
  return element("p", "", "It is not in memory. ", replay, muted(", which runs the constructor and apply on a copy."));
}

// History

const json = (value) => code(JSON.stringify(value));
const side = (each, key) => (key in each ? json(each[key]) : muted("none"));

function difference(each) {
  return element("div", "", bold(each.path), ("old" in each || "new" in each) && [": ", side(each, "old"), " → ", side(each, "new")]);
}

function changed(row) {
  if (row.gap) return [badge("gap", "warn"), " After this time, code without history has changed it."];
  const more = row.more_entries > 0 && muted(`${plural(row.more_entries, "entry", "entries")} of its map not recorded`);
  return [row.diff.length ? row.diff.map(difference) : muted("No visible difference. "), more];
}

const CHANGES = [
  ["Time", "", (row) => row.at],
  ["Call", "wrap", (row) => !row.gap && [bold(row.call), "arguments" in row && [" ", json(row.arguments)]]],
  ["Cause", "wrap", (row) => [row.cause, row.detail && [" ", code(row.detail)]]],
  ["Change", "wrap", changed],
];

// Only the stored state of a `DurableActor` can have one.
async function historyOf({ name, stored, events, restricted }) {
  if (restricted || !stored || events) return null;
  const before = view.get("before") ?? "";
  const page = await get("state/history", { name, before }).catch((error) => ({ error }));
  if (page.error?.cause === 404) return null;
  if (page.error) return section("History", empty(`Not available: ${page.error.message}.`));
  if (!page.kept_s && !page.changes.length) return null;
  const links = element("nav", "", before && link({ inspect: name }, "Latest"), page.next && link({ inspect: name, before: page.next }, "Earlier ›"));
  const since = page.since && empty(`Its history begins at ${page.since}.`);
  return section("History", page.changes.length > 0 && scrolling(table(CHANGES, page.changes)), since, links);
}

// Pages

async function entityPage(name) {
  const found = await get("entities/inspect", { name, member: view.get("member") ?? "", replay: view.get("replay") ?? 0 });
  const { failure } = found;
  const [, type, id] = /^([^/]+)\/(.+)$/s.exec(found.name) ?? [];
  const facts = Object.entries({
    Status: [status(found), found.stands_in_for && [" for ", member(found.stands_in_for)], found.explain && ` ${found.explain}`],
    Member: found.member && member(found.member),
    Shard: found.shard == null ? null : [`${found.shard}`, found.home && [" on ", member(found.home)]],
    Class: found.actor && code(found.actor),
    Handling: found.handling && code(handlerLabel(found.name, found.handling)),
    Mailbox: found.mailbox == null ? null : [count(found.mailbox), found.next && [muted(", next: "), code(found.next.map((each) => messageLabel(found.name, each)).join(", "))]],
  }).filter(([, value]) => value != null);
  const content = [
    title(type ? [typeLink(type), "/", bold(id)] : bold(labelOf(found.name))),
    gaps(found),
    found.problem && notice("bad", found.problem),
    element("section", "", element("dl", "", facts.map(([key, value]) => [element("dt", "", key), element("dd", "", value)]))),
    failure && section("Last failure",
      element("p", "", failureLine(found.name, failure), " on ", member(failure.member), " ", badge(failure.outcome, "warn")),
      failure.traceback ? element("pre", "", failure.traceback) : hidden(found)),
    element("div", "pair", section("State", stateOf(found)), lists(found)),
    await historyOf(found),
  ];
  return { content, isFinal: view.has("replay") };
}

async function typePage(type) {
  const failing = view.get("failing") ?? 0;
  const found = await get("entities", { type, failing, after: view.get("after") ?? "" });
  const columns = [
    ["Id", "wrap", (row) => actor(`${type}/${row.id}`, null, row.id)],
    ["Status", "", status],
    ["Member", "", (row) => member(row.member)],
    ["Mailbox", "number", (row) => count(row.mailbox)],
    ["Last failure", "wrap wide", (row) => failureLine(type, row.failure)],
  ];
  const links = element("nav", "", link({ type }, "All entities"), link({ type, failing: 1 }, "Failing entities"),
    found.next != null && link({ type, failing, after: found.next }, "Next page ›"));
  const rows = found.entities.length ? scrolling(table(columns, found.entities)) : empty("There are none on this page.");
  return { content: [title(bold(type), failing === "1" && muted(" failing")), gaps(found), element("section", "", links, rows)] };
}

const actorMatch = (name) => ({ name, target: { inspect: name }, content: actor(name) });
const typeMatch = (name) => ({ name, target: { type: name }, content: [typeLink(name), muted(" entity type")] });

// The entity types, singletons, tables and projections that have `text` in their name, in any case.
async function findTypes(text) {
  const { sharded, singletons } = await get("dashboard/state", {});
  const wanted = text.trim().replace(/(.)\/$/, "$1").toLowerCase();
  const own = singletons.filter((row) => !row.name.startsWith(COORDINATOR));
  const all = [...sharded.map((row) => typeMatch(row.name)), ...own.map((row) => actorMatch(row.name))];
  const spellings = ({ name }) => [name.toLowerCase(), labelOf(name).toLowerCase()];
  return {
    exact: all.filter((match) => spellings(match).includes(wanted)),
    partial: all.filter((match) => spellings(match).some((each) => each.includes(wanted))),
  };
}

// The text may be an id, a type's name, TYPE/ID or a path. An id may contain a slash too.
async function searchPage(text) {
  const hasSlash = text.includes("/");
  const found = hasSlash && [...text].length > 256 ? { names: [], incomplete: [] } : await get("entities/find", { id: text });
  const named = hasSlash && (await get("entities/inspect", { name: text }).catch(() => null));
  const names = named && (named.status !== "stopped" || named.failure) ? [named.name, ...found.names] : found.names;
  const types = await findTypes(text);
  const exact = [...types.exact.filter((match) => !names.includes(match.target.inspect)), ...names.map(actorMatch)];
  const matches = (exact.length ? exact : types.partial).map((match) => element("p", "", match.content));
  const none = !exact.length && empty(`No running, stored or failed entity has this id. ${matches.length ? "These names contain it:" : "No type has this name."}`);
  const content = [title("Search for ", bold(text)), gaps(found), element("section", "", none, matches)];
  const isFinal = !found.incomplete.length;
  return { content, isFinal, only: isFinal && exact.length === 1 ? exact[0].target : null };
}

async function workPage(status) {
  const after = view.get("after") ?? "";
  const found = await get("work", { status, limit: WORK_MAX, ...(after && { after }) });
  const links = element("nav", "", link({ work: "" }, "All"), STATUSES.map((each) => link({ work: each }, each)),
    found.first_page && link({ work: status, after: found.first_page }, "Page through all ›"),
    found.next && found.next !== after && link({ work: status, after: found.next }, "Next page ›"));
  const rest = found.count > found.items.length && empty(`These are the oldest ${count(found.items.length)} of ${count(found.count)}.`);
  const onPage = found.next === after ? "Still searching…" : "There is none on this page.";
  const none = !found.items.length && !found.incomplete.length && empty(after ? onPage : `No ${status ? "such " : ""}work needs attention.`);
  const content = [title(bold("Stored work"), status && muted(` ${status}`)), element("section", "", links, scrolling(workTable(found)), rest, none)];
  return { content, pollMs: WORK_POLL_MS };
}

const PAGES = { inspect: entityPage, type: typePage, find: searchPage, work: workPage };

export async function drawLatestTraceback({ path, member: address }) {
  if (Date.now() - tracebackAt < TRACEBACK_MS) return;
  tracebackAt = Infinity; // one request at a time
  try {
    const found = await get("entities/inspect", { name: path, member: address });
    const text = found.failure?.traceback;
    const isNew = byId("traceback").querySelector("pre")?.textContent !== text;
    show("traceback", muted("The latest traceback, of "), actor(path, address),
      text ? element("pre", "", text) : found.restricted ? hidden(found) : gaps(found));
    if (isNew) byId("traceback").querySelector("pre")?.scrollTo(0, 1e6); // the exception is at the end
  } catch (error) {
    show("traceback", empty(`No traceback: ${error.message}.`));
  } finally {
    tracebackAt = Date.now();
  }
}

// Navigation

async function refresh(own) {
  const name = Object.keys(PAGES).find((each) => view.has(each));
  const failed = (error) => ({ content: [title(bold(view.get(name))), notice("bad", `${error.message}.`)] });
  const page = document.hidden ? {} : await PAGES[name](view.get(name)).catch(failed);
  if (own !== visit) return;
  if (page.only) return location.replace(link(page.only).href);
  if (page.content) show("page", page.content);
  if (!page.isFinal) timer = setTimeout(refresh, page.pollMs ?? POLL_MS, own);
}

function navigate() {
  view = new URLSearchParams(location.hash.slice(1));
  if (view.has("token")) {
    useToken(view.get("token"));
    view.delete("token");
    history.replaceState(null, "", `#${view}`);
  }
  clearTimeout(timer);
  getSelection().removeAllRanges();
  visit += 1;
  byId("overview").hidden = !isOverview();
  byId("page").hidden = isOverview();
  show("page", empty("Loading…"));
  if (!isOverview()) refresh(visit);
}

function onSubmit(id, act) {
  byId(id).addEventListener("submit", (event) => {
    event.preventDefault();
    act(event.target.querySelector("input").value);
    event.target.reset();
    navigate();
  });
}

onSubmit("search", (text) => history.pushState(null, "", link({ find: text }).href));
onSubmit("unlock", (text) => useToken(text.trim()));
addEventListener("hashchange", navigate);
navigate();
