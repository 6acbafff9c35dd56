// The stored work that needs attention, as `GET /work` lists it.

import { actor, age, badge, code, count, element, member, muted, notice, plural, table } from "./elements";

const TONES = { failing: "bad", parked: "bad", postponed: "bad", waiting: "" };
const OUTCOMES = { job: "JobEnded", outbox: "Undeliverable" };

function step({ name, for_s, left_s }) {
  const left = left_s == null ? "" : `, ${age(Math.max(0, left_s))} left`;
  return element("div", "", muted("in "), name == null ? "a step" : code(name), muted(` for ${age(for_s)}${left}`));
}

export const awaits = (row) => [
  row.step && step(row.step),
  (row.awaits ?? []).map((place) => element("div", "", muted("awaits at "), code(place))),
];

function what(row) {
  const subject = row.kind === "outbox" ? [`${plural(row.pending, "message")} for `, actor(row.key)] : [`${row.kind} `, code(row.key)];
  const behind = row.kind === "job" && row.pending > 1 ? `, with ${count(row.pending - 1)} more behind it` : "";
  return [row.is_outcome && `${OUTCOMES[row.kind]} of `, subject, muted(` ${row.message}${behind}`)];
}

function why(row) {
  if (row.status === "orphaned") return muted(`pre_start no longer sets it; next run in ${age(row.next_in_s ?? 0)}`);
  const when = row.status === "failed" ? "can be retried for" : "next attempt in";
  const next = row.next_in_s != null && row.status !== "parked" && muted(` ${when} ${age(row.next_in_s)}`);
  const failures = row.failures > 0 && [" ", badge(plural(row.failures, "failure"), "bad")];
  return [row.error && element("div", "", code(row.error), failures, next), awaits(row)];
}

export function workTable({ items, incomplete }) {
  const columns = [
    ["Actor", "wrap", (row) => actor(row.path, row.member)],
    ["Work", "wrap", what],
    ["Status", "keep", (row) => [badge(row.status, TONES[row.status] ?? "warn"), row.status !== "orphaned" && muted(` for ${age(row.for_s)}`)]],
    ["Member", "", (row) => (row.member ? member(row.member) : muted("not running"))],
    ["Details", "wrap", why],
  ];
  if (items[0]?.item) columns.splice(1, 0, ["Item", "", (row) => code(row.item)]);
  const gaps = incomplete.map((each) => notice("warn", ["Incomplete: ", member(each.member), `: ${each.why}.`]));
  return [gaps, items.length > 0 && table(columns, items)];
}
