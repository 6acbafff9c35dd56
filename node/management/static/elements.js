// The building blocks of all views. Every string from the cluster becomes a text node.

const COLOURS = ["#4c6ef5", "#12a594", "#e8890c", "#ab4aba", "#d6409f", "#5c940d", "#0c8ce0", "#a1703f"];
const NAME_MAX = 24;
const LINK_MAX = 44;
// These begin the names of the runtime's own singletons.
export const COORDINATOR = "sharding.";
export const PROJECTION = "projection.";
const TABLE = `${PROJECTION}table.`;
// Controls, and the marks that change the direction of text.
const UNSAFE = /[\0-\x08\x0b-\x1f\x7f-\x9f\p{Bidi_Control}\u200b\u2028\u2029\ufeff]/gu;

const colours = new Map(); // by address; a member keeps its colour while the page is open
const names = new Map(); // of former members too
let shared = new Set(); // the labels that several current members have
let learned;
export const membersLearned = new Promise((resolve) => (learned = resolve));

export const visible = (text) =>
  text.replace(UNSAFE, (mark) => `\\u${mark.charCodeAt(0).toString(16).padStart(4, "0")}`);

// Ids and generated names often differ only at one end, so both ends stay.
function shortened(text, length) {
  const letters = [...text];
  if (letters.length <= length) return text;
  return `${letters.slice(0, length / 2).join("")}…${letters.slice(1 - length / 2).join("")}`;
}

export function titled(node, text) {
  node.title = visible(text);
  return node;
}

export const notice = (tone, text) => element("p", `notice ${tone}`, text);
export const byId = (id) => document.getElementById(id);

export function element(tag, className, ...children) {
  const node = document.createElement(tag);
  if (className) node.className = className;
  const present = children.flat(Infinity).filter((child) => child != null && child !== false);
  node.append(...present.map((child) => (typeof child === "string" ? visible(child) : child)));
  return node;
}

export const badge = (text, tone = "") => element("span", `badge ${tone}`, text);
export const muted = (...text) => element("span", "muted", text);
export const code = (text) => element("code", "", text);
export const bold = (text) => element("b", "", text);
export const empty = (text) => element("p", "empty", text);
export const sum = (items, value) => items.reduce((total, item) => total + (value(item) ?? 0), 0);
export const count = (value) => (value == null ? "–" : Math.round(value).toLocaleString("en-US"));
export const plural = (value, one, many = `${one}s`) => `${count(value)} ${value === 1 ? one : many}`;
export const rate = (value) => (value > 0 && value < 10 ? value.toFixed(1) : count(value));

const collator = new Intl.Collator("en", { numeric: true });
export const byName = (a, b) => collator.compare(names.get(a) || a, names.get(b) || b);

export function duration(seconds) {
  if (seconds == null) return "–";
  if (seconds < 0.9995) return `${Number((seconds * 1000).toPrecision(seconds < 0.1 ? 2 : 3))} ms`;
  return seconds < 10 ? `${seconds.toFixed(1)} s` : age(seconds);
}

export function age(seconds) {
  if (seconds < 120) return `${Math.round(seconds)} s`;
  if (seconds < 7200) return `${Math.floor(seconds / 60)} min`;
  return seconds < 172800 ? `${Math.floor(seconds / 3600)} h` : `${Math.floor(seconds / 86400)} d`;
}

// Rounds to the nearest unit, so that a week does not begin as 6 days.
export function timeLeft(seconds) {
  const unit = [86400, 3600, 60].find((length) => seconds >= 2 * length) ?? 1;
  return age(Math.round(Math.max(0, seconds) / unit) * unit);
}

// The note below a list that may lack rows. `total` has the `count` of all, and whether that `is_exact`.
export function cutNote(shown, total, which) {
  if (!total || total.count <= shown) return null;
  return empty(`These are ${count(shown)} of ${total.is_exact ? "" : "at least "}${count(total.count)}: ${which}.`);
}

export function coloured(node, address) {
  if (!colours.has(address)) colours.set(address, COLOURS[colours.size % COLOURS.length]);
  node.style.setProperty("--colour", colours.get(address));
  return node;
}

export function member(address) {
  if (address == null) return muted("–");
  const name = names.get(address) ?? "";
  const short = shortened(name, NAME_MAX);
  const label = !name ? address : shared.has(short) ? [element("bdi", "", short), ` ${address}`] : short;
  return titled(coloured(element("span", "member", label), address), `${name} ${address}`.trim());
}

export function learnMembers(rows, lost) {
  const labels = rows.map((row) => shortened(row.name, NAME_MAX));
  shared = new Set(labels.filter((label, at) => labels.indexOf(label) !== at));
  for (const row of [...lost, ...rows]) names.set(row.address, row.name);
  rows.sort((a, b) => byName(a.address, b.address));
  for (const row of rows) coloured(element("span"), row.address); // assigns colours in this order
  learned();
}

export function link(view, ...content) {
  const node = element("a", "", content);
  node.href = `#${new URLSearchParams(view)}`;
  return node;
}

// The name of an entity or singleton, or the path of another actor.
export function nameOf(path) {
  const [, kind, type, id, child] = path.split("/");
  if (kind === "singleton" && id == null) return type;
  if (kind !== "sharding" || !id || child != null) return path;
  return `${type}/${id.replaceAll("%2F", "/").replaceAll("%25", "%")}`;
}

// The routes name a table or projection by its singleton, and the page names it as the application does.
export function labelOf(name) {
  if (name.includes("/") || !name.startsWith(PROJECTION)) return name;
  return name.startsWith(TABLE) ? `table ${name.slice(TABLE.length)}` : `projection ${name.slice(PROJECTION.length)}`;
}

// What a projection's singleton does for each of its messages.
const PROJECTION_WORK = new Map(Object.entries({
  _Advance: "update", Nudge: "wake-up", GetStatus: "status", Rebuild: "rebuild", Retry: "retry", Skip: "skip",
}));

// `name` is that of the recipient or of its type.
export const messageLabel = (name, message) => (labelOf(name) !== name && PROJECTION_WORK.get(message)) || message;

// The routes name a method by its generated handler: `Wallet.add(Wallet.add)`, or for a job
// `Wallet._tenure_on_pay (pipe_to_self)`. The page has `wallet.add` and `wallet.pay`, as in the table of methods.
export function handlerLabel(name, handler) {
  if (labelOf(name) !== name) return labelOf(name);
  const [type] = name.split("/");
  const [, method] = /\._tenure_on_(\S+) \(pipe_to_self\)$/.exec(handler) ?? /\([^.()]+\.([^()]+)\)$/.exec(handler) ?? [];
  return type && method ? `${type}.${method}` : handler;
}

// Links to an actor's page. Members may use the same path, so one that is not a name needs `address`.
export function actor(path, address, text = labelOf(nameOf(path))) {
  const name = nameOf(path);
  const view = name.startsWith("/") && address ? { inspect: name, member: address } : { inspect: name };
  return titled(link(view, code(shortened(text, LINK_MAX))), text);
}

export const typeLink = (name) => link({ type: name }, bold(name));

export const section = (heading, ...content) => element("section", "", element("h2", "", heading), content);
export const title = (...content) => element("h2", "title", link({}, "Overview"), muted(" › "), content);
export const scrolling = (content) => element("div", "scroll", content);
export const withCode = (text) => text.split("`").map((part, at) => (at % 2 ? code(part) : part));
export const gaps = ({ incomplete }) => incomplete.map((each) => notice("warn", ["Incomplete: ", member(each.member), `: ${each.why}.`]));

// Each column is [heading, class, function of a row]. On a phone a row is a card, whose cells show their own headings.
export function table(columns, rows, rowClass = () => "") {
  const heading = ([text, kind]) => element("th", kind === "number" ? kind : "", text);
  const cell = ([text, kind, content], row) => {
    const node = element("td", kind, content(row));
    node.setAttribute("data-heading", text);
    return node;
  };
  const line = (row) => element("tr", rowClass(row), columns.map((column) => cell(column, row)));
  const head = element("thead", "", element("tr", "", columns.map(heading)));
  return element("table", "", head, element("tbody", "", rows.map(line)));
}

export function sparkline(values) {
  const create = (tag) => document.createElementNS("http://www.w3.org/2000/svg", tag);
  const [svg, area, line] = ["svg", "polygon", "polyline"].map(create);
  const top = Math.max(...values, 1);
  const points = values.map((value, at) => `${at},${22 - (20 * value) / top}`).join(" ");
  svg.setAttribute("viewBox", `0 0 ${values.length - 1} 24`);
  svg.setAttribute("preserveAspectRatio", "none");
  svg.setAttribute("aria-hidden", "true");
  area.setAttribute("points", `0,24 ${points} ${values.length - 1},24`);
  line.setAttribute("points", points);
  svg.append(area, line);
  return svg;
}

// Keeps the nodes that still fit, so that an update interrupts no click, focus, selection or scrolling.
function update(parent, wanted) {
  while (parent.childNodes.length > wanted.length) parent.lastChild.remove();
  wanted.forEach((next, at) => {
    const old = parent.childNodes[at];
    if (!old) parent.append(next);
    else if (!old.cloneNode().isEqualNode(next.cloneNode())) old.replaceWith(next);
    else update(old, [...next.childNodes]);
  });
}

export const show = (id, ...children) => update(byId(id), [...element("div", "", children).childNodes]);
