import { expect, test } from "vitest";
import {
  parseDashboard,
  readDashboard,
  supportsBaseline,
  withPanel,
  type Dashboard,
} from "./model";

const PANEL = {
  title: "p",
  at: [0, 0, 12, 8],
  show: "lines",
  queries: [{ language: "promql", text: "up" }],
} as const;
const DASHBOARD = {
  version: 1,
  title: "Orders",
  variables: [{ name: "job", query: "label_values(up, job)" }],
  panels: [PANEL],
} as const;

test("a document is read unchanged, and omitted fields get their defaults", () => {
  expect(readDashboard(DASHBOARD)).toEqual(DASHBOARD);
  expect(
    readDashboard({ title: "t", panels: [{ at: [0, 0, 1, 1], queries: [{ text: "up" }] }] }),
  ).toEqual({
    version: 1,
    title: "t",
    variables: [],
    panels: [
      { title: "", at: [0, 0, 1, 1], show: "lines", queries: [{ language: "promql", text: "up" }] },
    ],
  });
});

test.each([
  ["[]", "dashboard: [] (expected: an object)"],
  ["{", /^Invalid JSON/],
  ['{"version":2}', "version: 2 (expected: 1)"],
  ['{"version":1}', "title: missing (expected: a string)"],
  [
    '{"version":1,"title":"t","panels":[{"at":[0,0,1,1],"show":"pie"}]}',
    /^panels\[0\]\.show: "pie" \(expected: lines, /,
  ],
  [
    '{"version":1,"title":"t","panels":[{"at":[20,0,8,1]}]}',
    "panels[0].at: [20,0,8,1] (expected: [left, top, width, height] within 24 columns)",
  ],
  [
    '{"version":1,"title":"t","variables":[{"name":"a b"}]}',
    "variables[0].name: a b (expected: letters, digits and _)",
  ],
])("%s is refused with its place", (text, message) =>
  expect(() => parseDashboard(text)).toThrow(message),
);

test("the baseline option is saved with a panel, and requires a PromQL line chart", () => {
  const usual = { ...DASHBOARD, panels: [{ ...PANEL, usual: true }] };
  expect(readDashboard(usual)).toEqual(usual);
  expect(supportsBaseline(PANEL)).toBe(true);
  expect(supportsBaseline({ ...PANEL, show: "stacked" })).toBe(false);
  expect(
    supportsBaseline({ ...PANEL, queries: [...PANEL.queries, { language: "logql", text: "" }] }),
  ).toBe(false);
});

test("a new panel goes beside the last one, or below", () => {
  const once = withPanel(DASHBOARD as unknown as Dashboard, {
    title: "q",
    show: "stat",
    queries: [],
  });
  const twice = withPanel(once, { title: "r", show: "stat", queries: [] });
  expect(twice.panels.map((one) => one.at)).toEqual([
    [0, 0, 12, 8],
    [12, 0, 12, 8],
    [0, 8, 12, 8],
  ]);
});
