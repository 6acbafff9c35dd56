// Runs a member's dashboard scripts in Node.js, for the tests that have no browser.
//
// The scripts and their requests are real. The document keeps only tags and text, so layout, focus and the content security
// policy need the tests in Chromium. Each line of input is a JSON request, and gets one line of output.

import { createInterface } from "node:readline";
import { SourceTextModule } from "node:vm";

class Node {
  childNodes = [];
  listeners = {};
  style = { setProperty() {} };
  classList = { toggle() {} };

  constructor(tag, textContent = "") {
    this.tag = tag;
    this.textContent = textContent;
  }

  append(...children) {
    for (const child of children) {
      const node = child instanceof Node ? child : new Node("#text", `${child}`);
      node.parent = this;
      this.childNodes.push(node);
    }
  }

  replaceWith(...nodes) {
    const siblings = this.parent.childNodes;
    for (const node of nodes) node.parent = this.parent;
    siblings.splice(siblings.indexOf(this), 1, ...nodes);
  }

  get text() {
    const text = this.textContent + this.childNodes.map((each) => each.text).join("");
    return ["#text", "a", "b", "code", "span"].includes(this.tag) ? text : `${text} `;
  }

  get lastChild() { return this.childNodes.at(-1); }
  remove() { this.replaceWith(); }
  addEventListener(name, listener) { this.listeners[name] = listener; }
  // No two nodes are equal, so each update replaces a panel's content.
  isEqualNode() { return false; }
  cloneNode() { return this; }
  querySelector() { return null; }
  setAttribute() {}
  after() {}
  focus() {}
}

const [base, dataBase] = process.argv.slice(2);
const fetchUrl = fetch;
const download = async (url) => (await fetchUrl(url)).text();
const html = await download(base);
const panels = new Map([...html.matchAll(/ id="([^"]+)"/g)].map(([, id]) => [id, new Node("div")]));
for (const [, id] of html.matchAll(/ id="([^"]+)"[^>]* hidden>/g)) panels.get(id).hidden = true;
const stored = new Map();
const window = new Node("window");

Object.assign(globalThis, {
  document: {
    body: new Node("body"),
    getElementById: (id) => panels.get(id),
    createElement: (tag) => new Node(tag),
    createElementNS: (_, tag) => new Node(tag),
  },
  location: {
    hash: "",
    replace(hash) {
      location.hash = hash;
      window.listeners.hashchange();
    },
  },
  history: { pushState: (_state, _title, hash) => (location.hash = hash) },
  sessionStorage: {
    getItem: (key) => stored.get(key) ?? null,
    setItem: (key, value) => stored.set(key, value),
    removeItem: (key) => stored.delete(key),
  },
  getSelection: () => ({ isCollapsed: true, removeAllRanges() {} }),
  addEventListener: (name, listener) => window.addEventListener(name, listener),
  fetch: (route, options) => fetchUrl(new URL(route, dataBase), options),
});

const modules = new Map();

function load(specifier, importer) {
  const identifier = new URL(specifier, importer.identifier).href;
  if (!modules.has(identifier)) modules.set(identifier, download(identifier).then((text) => new SourceTextModule(text, { identifier })));
  return modules.get(identifier);
}

const script = await load(/<script[^>]* src="([^"]+)"/.exec(html)[1], { identifier: base });
await script.link(load);
await script.evaluate();

for await (const line of createInterface({ input: process.stdin })) {
  for (const [form, value] of Object.entries(JSON.parse(line))) {
    const target = { querySelector: () => ({ value }), reset() {} };
    panels.get(form).listeners.submit({ target, preventDefault() {} });
  }
  console.log(JSON.stringify(Object.fromEntries([...panels].map(([id, panel]) => [id, panel.text]))));
}
process.exit();
