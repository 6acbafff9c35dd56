// The stored work that needs attention, as `GET /work` lists it.

import { retryCommand } from "./commands";
import {
  actor, age, badge, bold, byId, code, count, duration, element, empty, gaps, link, member, muted, plural, scrolling, section, show,
  sum, table, timeLeft, title, withCode,
} from "./elements";
import { LATE_MS, dated } from "./freshness";
import { get } from "./requests";

const POLL_MS = 10000;
const PAGE_MAX = 500;
const PANEL_MAX = 5;
const STATUSES = ["failing", "parked", "postponed", "overdue", "failed", "running", "orphaned", "waiting"];
const TONES = { failing: "bad", failed: "bad", parked: "bad", postponed: "bad", waiting: "" };
const OUTCOMES = { job: "JobEnded", outbox: "Undeliverable" };

function step({ name, for_s, left_s }) {
  const left = left_s == null ? "" : `, ${timeLeft(left_s)} left`;
  return element("div", "", muted("in "), name == null ? "a step" : code(name), muted(` for ${age(for_s)}${left}`));
}

export const awaits = (row) => [
  row.step && step(row.step),
  (row.awaits ?? []).map((place) => element("div", "", muted("awaits at "), code(place))),
];

function subject(row) {
  if (row.kind === "sql" && !row.key) return "an unknown number of calls in an SQL table";
  if (row.kind === "sql") return [`${plural(row.pending, "call")} in the SQL table `, code(row.key)];
  return row.kind === "outbox" ? [`${plural(row.pending, "message")} for `, actor(row.key)] : [`${row.kind} `, code(row.key)];
}

function what(row) {
  const behind = row.kind === "job" && row.pending > 1 ? `, with ${count(row.pending - 1)} more behind it` : "";
  return [row.is_outcome && `${OUTCOMES[row.kind]} of `, subject(row), muted(` ${row.message}${behind}`)];
}

export const statusOf = (status, text = status) => badge(text, TONES[status] ?? "warn");
// Other work makes its next attempt by itself.
const needsRetry = (row) => row.status === "failed" || row.status === "parked" || row.is_stopped;

function why(row) {
  if (row.status === "orphaned") return muted(`pre_start no longer sets it; next run in ${timeLeft(row.next_in_s ?? 0)}`);
  const when = row.status === "failed" ? "can be retried for" : "next attempt in";
  const next = row.next_in_s != null && row.status !== "parked" && [" ", element("span", "muted whole", `${when} ${timeLeft(row.next_in_s)}`)];
  const failures = row.failures > 0 && [" ", badge(plural(row.failures, "failure"), "bad")];
  return [row.error && element("div", "", code(row.error), failures, next), awaits(row)];
}

function nextStep(row) {
  if (!row.item || !needsRetry(row)) return null;
  const command = (...flags) => retryCommand([row.name, row.item], flags);
  return row.is_stopped ? [command("--skip"), muted(" or "), command("--repeat")] : command();
}

function howToRetry({ items, restricted }) {
  if (!items.some(needsRetry)) return null;
  if (restricted) return empty(withCode(`\`tenure work retry\` needs a token: ${restricted}.`));
  return empty(withCode("Fix the cause, and then run the item's command. In its shell, set `TENURE_CONFIG` to the members' configuration file, " +
    `or \`TENURE_HTTP\` to \`${location.host}\` and \`TENURE_HTTP_TOKEN_FILE\` to the token's file.`));
}

function workTable(found, { hasActors = true } = {}) {
  const { items } = found;
  const columns = [
    hasActors && ["Actor", "wrap", (row) => actor(row.path, row.member)],
    ["Work", "wrap", (row) => [what(row), row.item && !needsRetry(row) && element("div", "", muted("item "), code(row.item))]],
    ["Status", "keep", (row) => [statusOf(row.status, row.is_stopped ? "stopped" : row.status), row.status !== "orphaned" && muted(` for ${age(row.for_s)}`)]],
    ["Member", "", (row) => (row.member ? member(row.member) : muted("not running"))],
    ["Details", "wrap full", (row) => [why(row), nextStep(row)]],
  ];
  return [gaps(found), howToRetry(found), items.length > 0 && scrolling(table(columns.filter(Boolean), items))];
}

// A member of the previous release counts its items, but not by status.
function totals({ counts = {}, count: all, incomplete }) {
  const parts = STATUSES.filter((status) => counts[status] > 0).map((status) => [" ", link({ work: status }, statusOf(status, `${count(counts[status])} ${status}`))]);
  const rest = all - sum(Object.values(counts), (part) => part);
  const text = `${incomplete.length ? "At least " : ""}${plural(all, "item needs", "items need")} attention`;
  return element("span", "", bold(text), parts, parts.length > 0 && rest > 0 && muted(` and ${count(rest)} not counted by status`));
}

// The overview's panel

export function drawWork({ work, failing_work: reported, work_list: list, restricted }) {
  const total = (kind, noun, text = "") => {
    const { pending = 0, failing = 0 } = work[kind] ?? {};
    return element("span", "", bold(plural(pending, noun)), `${text} `, failing > 0 && badge(`${count(failing)} failing`, "bad"));
  };
  const waited = work.outbox?.pending > 0 && `, the oldest for ${duration(work.outbox.oldest_s)}`;
  const columns = [
    ["Actor", "wrap", (row) => [actor(row.path, row.member), element("div", "", subject(row))]],
    ["Last error", "wrap", (row) => [bold(row.error), " ", badge(plural(row.failures, "failure"), "bad")]],
  ];
  const running = [work.job?.pending > 0 && total("job", "job", " in memory"), total("outbox", "message", ` in outboxes${waited || ""}`)];
  if (work.reminder?.failing > 0) running.push(badge(`${plural(work.reminder.failing, "reminder")} failing`, "bad"));
  running.push(muted("of running actors"), link({ work: "waiting" }, "list waiting jobs"));
  // An old list that is empty does not show that all is well.
  const hasNews = list?.count > 0 || list?.age_s * 1000 > LATE_MS || Object.values(work).some((each) => each.pending > 0);
  // It stays once it has appeared, so that short jobs do not make the page jump.
  if (hasNews) byId("work-panel").hidden = false;
  // A member that did not reply is missing from the list, but its last report has its failing work.
  const rows = reported.filter((row) => !list || list.incomplete.some((each) => each.member === row.member));
  const stuck = list?.count > 0 && [totals(list), link({ work: "" }, list.count > PANEL_MAX ? `list all ${count(list.count)}` : "details")];
  show("work", element("div", "legend", running), element("div", "legend", list ? stuck : muted("Searching for work that needs attention…")),
    list && workTable({ ...list, items: list.items.slice(0, PANEL_MAX), restricted }), rows.length > 0 && [empty("The last reports have this failing work, and there may be more:"), scrolling(table(columns, rows))]);
  dated("work-age", list && Date.now() - 1000 * list.age_s);
}

// Pages

export async function stuckWork(type, id = "") {
  const found = await get("work", { type, id });
  const part = found.count > found.items.length && muted(` ${count(found.items.length)} of ${count(found.count)}`);
  return { content: found.items.length > 0 && section(["Needs attention", part], workTable({ ...found, incomplete: [] }, { hasActors: false })) };
}

function retryAll({ items, restricted }) {
  const failed = items.filter((row) => row.status === "failed");
  const types = [...new Set(failed.map((row) => row.name.split("/")[0]))];
  const line = (type) => element("p", "", type === "tenure.sql" ? "To retry all refused calls of " : "To retry all failed jobs of ", bold(type), ": ", retryCommand([type], ["--status", "failed", "--all"]));
  return !restricted && failed.length > 1 && types.map(line);
}

export async function workPage(status, view) {
  const after = view.get("after") ?? "";
  const found = await get("work", { status, limit: PAGE_MAX, ...(after && { after }) });
  const links = element("nav", "", link({ work: "" }, "All"), STATUSES.map((each) => link({ work: each }, each)),
    found.first_page && link({ work: status, after: found.first_page }, "Page through all ›"),
    found.next && found.next !== after && link({ work: status, after: found.next }, "Next page ›"));
  const rest = found.count > found.items.length && empty(`These are ${count(found.items.length)} of ${count(found.count)}: the oldest of each status.`);
  const onPage = found.next === after ? "Still searching…" : "There is none on this page.";
  const none = !found.items.length && !found.incomplete.length && empty(after ? onPage : `No ${status ? "such " : ""}work needs attention.`);
  const all = !status && found.count > 0 && element("p", "", totals(found));
  const body = element("section", "", links, all, rest, retryAll(found), workTable(found), none);
  return { content: [title(bold("Stored work"), status && muted(` ${status}`)), body], pollMs: POLL_MS };
}
