// The pages of an entity, a type and a search, and the choice of a page by the URL's fragment.

import {
  COORDINATOR, actor, age, badge, bold, byId, code, count, element, empty, gaps, handlerLabel, labelOf, link, member, membersLearned,
  messageLabel, muted, notice, plural, scrolling, section, show, table, timeLeft, title, typeLink,
} from "./elements";
import { finishedPage, latestFinished } from "./finished";
import { dated } from "./freshness";
import { NoReply, get, useToken } from "./requests";
import { awaits, statusOf, stuckWork, workPage } from "./work";

const POLL_MS = 2000;
const TRACEBACK_MS = 3000;
const TONES = { running: "good", stored: "", stopped: "", backoff: "bad", suspended: "bad" };
const OUTCOMES = {
  resume: "Supervision did not restart the actor.",
  restart: "Supervision restarted the actor.",
  stop: "Supervision stopped the actor.",
  escalate: "Supervision passed the failure to the actor's parent.",
};

let view = new URLSearchParams();
let visit = 0; // a response to an earlier visit is dropped
let timer = null;
let tracebackAt = -Infinity;

export const isOverview = () => !Object.keys(PAGES).some((name) => view.has(name));

// Parts

const status = (row) => badge(row.status, TONES[row.status] ?? "warn");
const hidden = (found) => empty(`Hidden: ${found.restricted}.`);
const message = (row) => [bold(row.message), "data" in row && [" ", code(JSON.stringify(row.data))]];

function failureLine(name, failure) {
  if (!failure) return muted("–");
  return [bold(failure.error), " in ", code(messageLabel(name, failure.during)), muted(`, ${age(failure.ago_s)} ago, ${plural(failure.repeats, "time")}`)];
}

function progress(row) {
  if (row.waiting !== undefined) return `${plural(row.waiting, "job")} waiting in its queue`;
  const due = row.due_in_s > 0 ? `due in ${timeLeft(row.due_in_s)}` : `due for ${age(-row.due_in_s)}`;
  const failures = [badge(plural(row.failures, "failure"), "bad"), row.error && [" ", code(row.error)]];
  const words = { pending: due, resumable: statusOf("failed"), parked: statusOf("parked") };
  return [words[row.status] ?? row.status, row.failures > 0 && element("div", "", failures), awaits(row)];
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

// Returns nothing if the member has no such data, and keeps the page if it cannot read them.
function optional(heading, part) {
  return part.catch((error) => {
    if (error instanceof NoReply) throw error;
    return { content: error.cause !== 404 && section(heading, empty(`Not available: ${error.message}.`)) };
  });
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
  if (restricted || !stored || events) return {};
  const before = view.get("before") ?? "";
  const page = await get("state/history", { name, before });
  if (!page.kept_s && !page.changes.length) return {};
  const links = element("nav", "", before && link({ inspect: name }, "Latest"), page.next && link({ inspect: name, before: page.next }, "Earlier ›"));
  const since = page.since && empty(`Its history begins at ${page.since}.`);
  return { content: section("History", page.changes.length > 0 && scrolling(table(CHANGES, page.changes)), since, links) };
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
  const hasWork = ["jobs", "outbox", "reminders"].some((key) => found[key]?.count);
  const [stuck, finished, past] = await Promise.all([
    hasWork ? optional("Needs attention", stuckWork(type ?? found.name, id)) : {},
    found.name.startsWith("/") ? {} : optional("Finished jobs", latestFinished(type ?? found.name, id, found.stored)),
    optional("History", historyOf(found)),
  ]);
  const content = [
    title(type ? [typeLink(type), "/", bold(id)] : bold(labelOf(found.name))),
    gaps(found),
    found.problem && notice("bad", found.problem),
    element("section", "", element("dl", "", facts.map(([key, value]) => [element("dt", "", key), element("dd", "", value)]))),
    stuck.content,
    failure && section("Last failure",
      element("p", "", failureLine(found.name, failure), " on ", member(failure.member), ". ", muted(OUTCOMES[failure.outcome])),
      failure.traceback ? element("pre", "", failure.traceback) : hidden(found)),
    element("div", "pair", section("State", stateOf(found)), lists(found)),
    finished.content,
    past.content,
  ];
  return { content, isFinal: view.has("replay"), readAt: finished.readAt };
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
  const links = element("nav", "", link({ type }, "All entities"), link({ type, failing: 1 }, "Failing entities"), link({ finished: type }, "Finished jobs"),
    found.next != null && link({ type, failing, after: found.next }, "Next page ›"));
  const rows = found.entities.length ? scrolling(table(columns, found.entities)) : empty("There are none on this page.");
  return { content: [title(bold(type), failing === "1" && muted(" failing")), gaps(found), element("section", "", links, rows)] };
}

const actorMatch = (name) => ({ name, target: { inspect: name }, content: actor(name) });
const typeMatch = (name) => ({ name, target: { type: name }, content: [typeLink(name), muted(" entity type")] });

// The entity types, singletons, tables and projections that have `text` in their name, in any case.
async function findTypes(text) {
  const { sharded, singletons } = await get("dashboard/state");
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
  // An id may begin or end with a space, but a pasted one is more likely.
  if (!exact.length && !found.incomplete.length && text.trim() && text.trim() !== text) return searchPage(text.trim());
  const matches = (exact.length ? exact : types.partial).map((match) => element("p", "", match.content));
  const none = !exact.length && empty(`No running, stored or failed entity has this id. ${matches.length ? "These names contain it:" : "No type has this name."}`);
  const content = [title("Search for ", element("q", "", bold(text))), gaps(found), element("section", "", none, matches)];
  const isFinal = !found.incomplete.length;
  return { content, isFinal, only: isFinal && exact.length === 1 ? exact[0].target : null };
}

const PAGES = { inspect: entityPage, type: typePage, find: searchPage, work: workPage, finished: finishedPage };

export async function drawLatestTraceback({ path, member: address }) {
  if (Date.now() - tracebackAt < TRACEBACK_MS) return;
  tracebackAt = Infinity; // one request at a time
  const askedAt = Date.now();
  try {
    const found = await get("entities/inspect", { name: path, member: address });
    const text = found.failure?.traceback;
    const isNew = byId("traceback").querySelector("pre")?.textContent !== text;
    show("traceback", muted("The latest traceback, of "), actor(path, address),
      text ? element("pre", "", text) : found.restricted ? hidden(found) : gaps(found));
    dated("traceback-age", askedAt);
    if (isNew) byId("traceback").querySelector("pre")?.scrollTo(0, 1e6); // the exception is at the end
  } catch (error) {
    show("traceback", empty(`No traceback: ${error.message}.`));
    dated("traceback-age", null);
  } finally {
    tracebackAt = Date.now();
  }
}

// Navigation

// If the member does not reply, the banner says so, and the page keeps what it has shown.
async function refresh(own, isShown = false) {
  const name = Object.keys(PAGES).find((each) => view.has(each));
  // A page that is opened by its URL would show addresses in place of names.
  await Promise.race([membersLearned, new Promise((resolve) => setTimeout(resolve, POLL_MS))]);
  if (own !== visit) return;
  const askedAt = Date.now();
  const failed = (error) =>
    error instanceof NoReply && isShown ? {} : { content: [title(bold(view.get(name))), notice("bad", `${error.message}.`)], isError: true };
  const page = document.hidden ? {} : await PAGES[name](view.get(name), view).catch(failed);
  if (own !== visit) return;
  if (page.only) return location.replace(link(page.only).href);
  if (page.content) {
    show("page", page.content);
    dated("page-age", page.isError ? null : Math.min(askedAt, page.readAt ?? askedAt));
  }
  if (!page.isFinal) timer = setTimeout(refresh, page.pollMs ?? POLL_MS, own, page.content ? !page.isError : isShown);
}

// A token may have a + or an &, so it ends only with the fragment, or where the name of a page follows.
const TOKEN = new RegExp(`(?:^|&)token=(.*?)(?=$|&(?:${Object.keys(PAGES).join("|")})=)`);
const percentDecoded = (text) => new URLSearchParams(`text=${text.replace(/[+&]/g, encodeURIComponent)}`).get("text");

function navigate() {
  const fragment = location.hash.slice(1);
  const [, token] = TOKEN.exec(fragment) ?? [];
  view = new URLSearchParams(fragment.replace(TOKEN, ""));
  if (token != null) {
    useToken(percentDecoded(token));
    history.replaceState(null, "", `#${view}`);
  }
  clearTimeout(timer);
  getSelection().removeAllRanges();
  visit += 1;
  if (tracebackAt !== Infinity) tracebackAt = -Infinity; // the token may be new
  byId("overview").hidden = !isOverview();
  byId("page").hidden = isOverview();
  show("page", empty("Loading…"));
  dated("page-age", null);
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
// A form on a page leads to its `data-view`, with the form's text as the parameter that its field names.
byId("page").addEventListener("submit", (event) => {
  event.preventDefault();
  const { name, value } = event.target.querySelector("input");
  location.hash = `${event.target.dataset.view}${value && `&${new URLSearchParams({ [name]: value })}`}`;
});
addEventListener("hashchange", navigate);
navigate();
