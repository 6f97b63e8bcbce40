import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { fold } from "./folding";
import { rootIndex } from "./rootCause";
import { parseStackTrace } from "./stackTrace";

/** Each has a trace, a line of equals signs and the result. The Java parser's test shares them. */
const DIRECTORY = join(import.meta.dirname, "../../../../otlp/src/test/resources/stack-traces");
const EXAMPLES = readdirSync(DIRECTORY).map((name) => {
  const [text, expected] = readFileSync(join(DIRECTORY, name), "utf8").split("====\n");
  return { name, text, expected };
});

function described(text: string): string {
  const trace = parseStackTrace(text);
  if (trace === undefined) {
    return "";
  }
  const lines = trace.chain.flatMap(({ heading, frames }) => [
    JSON.stringify(heading),
    ...frames.map((one) =>
      [one.isLibrary ? "lib" : "app", one.name, one.location, one.source].join("|"),
    ),
  ]);
  return `${[trace.syntax.toUpperCase(), ...lines].join("\n")}\n`;
}

test.each(EXAMPLES)("$name is parsed with either line ending", ({ text, expected }) => {
  expect(described(text)).toBe(expected);
  expect(described(text.replaceAll("\n", "\r\n"))).toBe(expected);
});

test.each([
  ["KeyError", "cached", 1],
  ["OSError", "fetch", 1],
  ["OSError", "cached", 0],
])("after a handled %s, a raise in %s has the root cause at %d", (type, raiser, expected) => {
  const text = [
    '  File "a.py", line 3, in cached',
    `${type}: a`,
    "During handling of the above exception, another exception occurred:",
    '  File "a.py", line 5, in cached',
    `  File "a.py", line 9, in ${raiser}`,
    "    raise Failed",
    "Failed: b",
  ].join("\n");
  expect(rootIndex(parseStackTrace(text)?.chain ?? [])).toBe(expected);
});

test("shuffled and truncated lines never fail", () => {
  const lines = EXAMPLES.flatMap(({ text }) => text.split("\n"));
  let seed = 40;
  const below = (bound: number) => (seed = (seed * 48_271) % 0x7fffffff) % bound;
  for (let round = 0; round < 2000; round++) {
    const text = Array.from({ length: below(20) }, () => lines[below(lines.length)])
      .map((line) => (below(4) === 0 ? line.slice(0, below(line.length + 1)) : line))
      .join("\n");
    expect(described(text)).toMatch(/^$|^(?:app|lib)\|/m);
  }
});

/** Takes `a` for an application frame and `l` for a library frame; folded runs are in brackets. */
function folded(owners: string): string {
  const frames = [...owners].map((name) => ({
    name,
    location: "",
    source: "",
    isLibrary: name === "l",
  }));
  return fold(frames)
    .map((run) => {
      const names = run.frames.map((frame) => frame.name).join("");
      return run.isFolded ? `[${names}]` : names;
    })
    .join("");
}

test.each([
  ["llllalall", "l[lll]ala[ll]"],
  ["llllll", "lll[lll]"],
  ["aaaaaaaaaal", "aaaaaaaa[aal]"],
  ["", ""],
])("frames %s are folded to %s", (owners, expected) => expect(folded(owners)).toBe(expected));
