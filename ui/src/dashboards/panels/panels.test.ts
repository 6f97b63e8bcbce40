import { expect, test } from "vitest";
import type { Rule, RuleGroup } from "../../api/prometheus";
import type { AlertChoice } from "../model";
import { extract } from "../variables/extract";
import { alertLinesOf } from "./alertLines";
import { edgesOf } from "./edges";
import { timelineOf } from "./states";

const runs = (values: number[], panel: Parameters<typeof timelineOf>[1]) =>
  timelineOf([Float64Array.from(values)], panel, "").runs[0].map(
    ({ state, from, steps }) => `${from}+${steps} ${state.name} ${state.colour}`,
  );

test("equal states are one run, and a gap is none", () => {
  expect(
    runs([1, 1, 0, NaN, 0, 7], {
      mappings: [
        { from: 0, to: 0, text: "down", level: "error" },
        { from: 1, to: 1, text: "up" },
      ],
    }),
  ).toEqual(["0+2 up --svc-2", "2+1 down --error", "4+1 down --error", "5+1 7 --svc-3"]);
  expect(
    runs([1, 2, 5, 6, 9], {
      thresholds: [
        { from: 5, level: "warn" },
        { from: 9, level: "error" },
      ],
    }),
  ).toEqual(["0+2 below 5 --line-control", "2+2 from 5 --warn", "4+1 from 9 --error"]);
  expect(runs([0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10], {})).toEqual([
    "0+2 from 0 --heat-3",
    "2+2 from 2 --heat-4",
    "4+2 from 4 --heat-5",
    "6+2 from 6 --heat-6",
    "8+3 from 8 --heat-7",
  ]);
  expect(runs([], {})).toEqual([]);
});

test("series between the same nodes are one edge", () => {
  const labels = [
    { client: "a", server: "b", code: "200" },
    { client: "a", server: "b", code: "500" },
    { source: "b", target: "c" },
    { source: "c" },
    { source: "c", target: "c" },
    { source: "c", target: "d" },
  ] as Record<string, string>[];
  expect(
    edgesOf(labels, Float64Array.of(1, 2, 4, 9, 9, NaN)).map(({ from, to, value }) => [
      from,
      to,
      value,
    ]),
  ).toEqual([
    ["b", "c", 4],
    ["a", "b", 3],
  ]);
});

test("a list has the alerts that are asked for, the firing ones first", async () => {
  const alert = (state: string, job: string) => ({ state, labels: { job } });
  const rule = (name: string, alerts: object[]) =>
    ({
      kind: "alerting",
      name,
      state: alerts.length > 0 ? "firing" : "inactive",
      health: "ok",
      labels: {},
      alerts,
    }) as unknown as Rule;
  const groups = [
    {
      name: "g",
      rules: [rule("Slow", [alert("pending", "shop"), alert("firing", "bank")]), rule("Calm", [])],
    },
  ] as unknown as RuleGroup[];
  const lines = async (choice: AlertChoice) =>
    (await alertLinesOf(groups, choice, async (regex, texts) => extract(regex, texts))).map(
      (one) => `${one.rule.state} ${one.about}`,
    );
  expect(await lines({})).toEqual(["firing job=bank", "pending job=shop"]);
  expect(await lines({ labels: '{job=~"(s|x)h.*"}' })).toEqual(["pending job=shop"]);
  expect(await lines({ labels: "job!=shop", name: "slow" })).toEqual(["firing job=bank"]);
  expect(await lines({ name: "calm", quiet: true })).toEqual(["inactive "]);
  await expect(lines({ labels: "job" })).rejects.toThrow("labels: job (expected:");
});
