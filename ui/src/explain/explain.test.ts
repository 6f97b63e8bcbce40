import { describe, expect, test } from "vitest";
import type { AttributeDifference, Explanation } from "../api/explanation";
import { readStatistics } from "../api/statistics";
import type { SpanSeries } from "../api/spanSeries";
import { parseQuery } from "../query/filter";
import { bestCombination, combinationQuery, standingOut } from "./combination";
import { traceCondition } from "./condition";
import { differencesOf, shareText } from "./difference";

const text = (value: string) => ({ kind: "value" as const, type: "str" as const, text: value });
const version: AttributeDifference = {
  key: "service.version",
  level: "ATTRIBUTE_LEVEL_RESOURCE",
  difference: 0.72,
  selectionCount: 100,
  baselineCount: 1000,
  values: [
    { value: text("4.2.1"), selectionCount: 90, baselineCount: 90 },
    { value: text("4.2.0"), selectionCount: 10, baselineCount: 910 },
  ],
};
const explanation = (attributes: readonly AttributeDifference[]): Explanation => ({
  attributes,
  selectionCount: 100,
  baselineCount: 1000,
  sampledShare: 1,
  operations: [],
  statistics: readStatistics(undefined),
});

describe("differences", () => {
  test("are between the selection and what is not selected", () => {
    const { restCount, list } = differencesOf(explanation([version]), []);
    expect(restCount).toBe(900);
    expect(list[0].score).toBeCloseTo(0.8);
    expect(
      list[0].values.map((one) => [one.text, shareText(one.selection), shareText(one.rest)]),
    ).toEqual([
      ["4.2.1", "90 %", "0 %"],
      ["4.2.0", "10 %", "100 %"],
    ]);
  });
  test("leave out what made the selection, and what does not differ", () =>
    expect(
      differencesOf(
        explanation([
          { ...version, key: "duration" },
          { ...version, difference: 0 },
        ]),
        ["duration"],
      ).list,
    ).toEqual([]));
  test("show ranges of numbers from low to high", () => {
    const range = (lower: number) => ({
      value: { kind: "range" as const, lower, upper: lower + 10 },
      selectionCount: 1,
      baselineCount: 2,
    });
    expect(
      differencesOf(
        explanation([{ ...version, values: [range(20), range(10)] }]),
        [],
      ).list[0].values.map((one) => one.text),
    ).toEqual(["10 to 20", "20 to 30"]);
  });
});

describe("a value as a condition", () => {
  const field = { key: "a", level: "ATTRIBUTE_LEVEL_ITEM" as const };
  test.each([
    [{ field, value: text("x y"), negated: false }, 'span.a="x y"'],
    [{ field, value: text("500"), negated: true }, 'span.a!="500"'],
    [
      {
        field,
        value: { kind: "value" as const, type: "int" as const, text: "500" },
        negated: false,
      },
      "span.a=500",
    ],
    [
      { field: { key: "status", level: undefined }, value: text("error"), negated: false },
      "status:error",
    ],
    [
      { field, value: { kind: "range" as const, lower: 1, upper: 2.5 }, negated: false },
      "span.a>=1 span.a<2.5",
    ],
    [
      {
        field: { key: "duration", level: undefined },
        value: { kind: "range" as const, lower: 1, upper: 2 },
        negated: true,
      },
      "-(duration:>=1ns duration:<2ns)".replaceAll(":>", ">").replaceAll(":<", "<"),
    ],
  ])("%j", (choice, expected) => {
    expect(traceCondition(choice)).toBe(expected);
    expect(parseQuery(traceCondition(choice)).error).toBeUndefined();
  });
});

describe("the best combination", () => {
  const conditions = ["resource.service.version=4.2.1", "span.db.isolation=serializable"];
  const counts = (list: readonly [string, string, number][]): SpanSeries[] =>
    list.map(([a, b, count]) => ({
      labels: [a, b].map((one) => ({ key: "", type: "bool" as const, text: one })),
      times: [],
      values: [count],
      exemplars: [],
    }));
  test("begins with the values that stand out", () =>
    expect(standingOut(differencesOf(explanation([version]), []).list)).toEqual([
      "resource.service.version=4.2.1",
    ]));
  test("is counted by which conditions hold", () =>
    expect(combinationQuery("{}", conditions)).toBe(
      '{} | count_over_time() by (resource.service.version = "4.2.1", span.db.isolation = "serializable") > 0',
    ));
  test("needs both where each alone is common outside", () => {
    const whole = counts([
      ["true", "true", 96],
      ["true", "false", 400],
      ["false", "true", 400],
      ["false", "false", 104],
    ]);
    expect(
      bestCombination(
        conditions,
        counts([
          ["true", "true", 95],
          ["false", "false", 5],
        ]),
        whole,
      ),
    ).toMatchObject({ conditions, selection: 0.95 });
  });
  test("needs one where the other adds nothing", () => {
    const whole = counts([
      ["true", "true", 95],
      ["false", "false", 905],
    ]);
    expect(
      bestCombination(
        conditions,
        counts([
          ["true", "true", 95],
          ["false", "false", 5],
        ]),
        whole,
      )?.conditions,
    ).toEqual([conditions[0]]);
  });
});
