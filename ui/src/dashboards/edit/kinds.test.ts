import { expect, test } from "vitest";
import type { Panel } from "../model";
import { shownAs } from "./kinds";

const LINES: Panel = {
  title: "a",
  at: [0, 0, 12, 8],
  show: "lines",
  unit: "s",
  queries: [{ language: "logql", text: 'rate({a="b"}[5m])' }],
};

test("a query stays where it still gives what is shown", () =>
  expect(shownAs(LINES, "stat")).toEqual({ ...LINES, show: "stat" }));

test.each([
  ["logs", "search"],
  ["traces", "traceql"],
] as const)("as %s it begins anew in %s", (show, language) =>
  expect(shownAs(LINES, show).queries).toEqual([{ language, text: "" }]),
);

test("a text panel has no queries", () => expect(shownAs(LINES, "text").queries).toEqual([]));
