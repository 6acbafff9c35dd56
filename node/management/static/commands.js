// The commands that the page suggests. An id may be an end user's text, so each word is quoted as `lease/shell.py` does.

import { code, element, muted, titled } from "./elements";

const PLAIN = /^[\w@%+=:,./-]+$/;
// The page would not show these, or a copy would change them.
const UNPRINTABLE = /(?! )[\p{C}\p{Z}]/u;

const octal = (letter) => [...new TextEncoder().encode(letter)].map((byte) => `\\${byte.toString(8).padStart(3, "0")}`).join("");

function word(text) {
  if (PLAIN.test(text)) return text;
  if (!UNPRINTABLE.test(text)) return `'${text.replaceAll("'", `'"'"'`)}'`;
  return `$'${[...text].map((letter) => (UNPRINTABLE.test(letter) || "'\\".includes(letter) ? octal(letter) : letter)).join("")}'`;
}

export function retryCommand(names, flags = []) {
  if (names.some((name) => name.includes("\0"))) {
    return element("div", "", muted("A shell cannot pass the NUL in this id. Use ", code("POST /work/retry"), "."));
  }
  const words = names.some((name) => name.startsWith("-")) ? [...flags, "--", ...names] : [...names, ...flags];
  return titled(element("code", "command", ["tenure work retry", ...words.map(word)].join(" ")), "Click to select");
}
