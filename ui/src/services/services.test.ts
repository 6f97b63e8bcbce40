import { describe, expect, test, vi } from "vitest";
import type { Coverage } from "../api/changes";
import { HttpClient } from "../api/http";
import type { ServiceCalls, ServiceFigures, SpanFigures } from "../api/red";
import type { Health } from "../api/states";
import { unixNanos } from "../time/units";
import { countedVersions } from "../traces/countedVersions";
import { deploysOf } from "../traces/deploys";
import { callQuery, nodeLink } from "./callQuery";
import { baselineName, baselineOf, changeText, compare } from "./comparison";
import { quantile, together, type Figures } from "./durations";
import { withCurrent } from "./health";
import { around, graphOf } from "./graph";
import { distinguished } from "./patternText";
import { rowsOf } from "./serviceRows";
import { heatOf, stepped, steppedToEnd } from "./steps";
import { trendsOf } from "./trends";
import { currentVersions } from "./useVersions";

const COMPLETE: Coverage = { isComplete: true, incompleteServices: [] };
const INCOMPLETE: Coverage = { isComplete: false, incompleteServices: ["a"] };
const range = { start: unixNanos(1_000_000_000_000n), end: unixNanos(1_900_000_000_000n) };
const none = {
  spanCount: 0,
  errorCount: 0,
  durationNanos: 0,
  p50: 0,
  p90: 0,
  p99: 0,
  histogram: undefined,
};
/** Spans that all took 2^(bucket/8) ns. */
const figures = (spanCount: number, bucket: number, errorCount = 0): SpanFigures => ({
  ...none,
  spanCount,
  storedSpanCount: spanCount,
  errorCount,
  histogram: { zeroCount: 0, offset: bucket - 1, counts: [spanCount] },
});
const service = (name: string, requests: SpanFigures): ServiceFigures => ({
  name,
  requests,
  requestKinds: ["server"],
  requestsAreRoots: false,
  isJob: false,
  steps: [],
});

test("durations of several operations are taken together exactly, not averaged", () => {
  const both = together([figures(98, 80), figures(2, 160)]);
  expect(both).toMatchObject({ count: 100, errors: 0 });
  expect((both.p50 ?? 0) / 2 ** 10).toBeCloseTo(1, 0);
  expect((both.p99 ?? 0) / 2 ** 20).toBeGreaterThan(0.9);
  expect(quantile({ zeroCount: 3, offset: 0, counts: [] }, 0.5)).toBe(0);
  expect(together([]).p50).toBeUndefined();
});

describe("a comparison", () => {
  test("is with the time right before, or a day or a week earlier", () => {
    expect(baselineOf(range, undefined)).toEqual({
      start: 100_000_000_000n,
      end: 1_000_000_000_000n,
    });
    expect(range.start - baselineOf(range, "day").start).toBe(86_400_000_000_000n);
    expect([baselineName(range, undefined), baselineName(range, "week")]).toEqual([
      "the previous 15 min",
      "last week",
    ]);
    expect(
      baselineName(range, undefined, {
        baseline: { start: unixNanos(0n), end: unixNanos(900_000_000_000n) },
        coverage: COMPLETE,
      }),
    ).toBe("00:00 to 00:15 (last healthy period)");
    expect(baselineName(range, "day", { baseline: range, coverage: INCOMPLETE })).toBe(
      "yesterday (incomplete data)",
    );
  });
  const one = (count: number, errors: number, p99: number, stored = count) => ({
    count,
    errors,
    stored,
    p50: p99,
    p99,
  });
  const verdictOf = (now: Figures, before: Figures, coverage = COMPLETE) =>
    compare("a", now, before, coverage).verdict;
  test("weighs errors before time, and says nothing of a few spans", () => {
    expect(verdictOf(one(1000, 30, 5), one(1000, 2, 5))).toBe("failing");
    expect(verdictOf(one(1000, 2, 9), one(1000, 2, 5))).toBe("slower");
    expect(verdictOf(one(1000, 2, 5.2), one(1000, 2, 5))).toBe("usual");
    expect(verdictOf(one(1000, 2, 2), one(1000, 2, 5))).toBe("better");
    expect(verdictOf(one(5, 0, 9), one(5, 0, 1))).toBe("usual");
    expect(verdictOf(one(5, 0, 9), one(0, 0, 0))).toBe("new");
  });
  test("takes a p99 that jumps between two modes for chance, unless enough spans are slow", () => {
    const modes = (count: number, slow: number) =>
      together([figures(count - slow, 176), figures(slow, 197)]);
    expect(compare("a", modes(18_000, 288), modes(360, 3), COMPLETE)).toMatchObject({
      verdict: "usual",
      p99Change: "",
    });
    expect(verdictOf(modes(360, 3), modes(18_000, 288))).toBe("usual");
    expect(verdictOf(modes(18_000, 1_800), modes(360, 3))).toBe("slower");
    expect(compare("a", modes(18_000, 288), modes(18_000, 150), COMPLETE)).toMatchObject({
      verdict: "slower",
      p99Change: "+517 %",
    });
  });
  test("needs a baseline for a verdict, and one without gaps for a change of rate", () => {
    const unknown = { verdict: "unknown", rateChange: "", p99Change: "" };
    expect(compare("a", one(1000, 30, 9), one(0, 0, 0), INCOMPLETE)).toMatchObject(unknown);
    expect(compare("a", one(1000, 30, 9), one(20, 0, 1), INCOMPLETE)).toMatchObject(unknown);
    expect(compare("a", one(1000, 300, 10), one(200, 0, 5), INCOMPLETE)).toMatchObject({
      verdict: "failing",
      rateChange: "",
      p99Change: "+100 %",
    });
    expect(compare("b", one(1000, 0, 5), one(200, 0, 5), INCOMPLETE).rateChange).toBe("+400 %");
  });
  test("compares an abnormal row's current p99 with its state's baseline, unless spans are too few", () => {
    const row = compare("a", one(1000, 0, 50), one(1000, 0, 5), COMPLETE);
    const changeIn = (state: string, storedSpanCount: number) =>
      withCurrent(
        row,
        {
          state,
          window: { start: 0n, end: 1n },
          current: { p99Nanos: 600e6, storedSpanCount },
          baseline: { p99Nanos: 20e6 },
        } as Health,
        60,
      );
    expect(changeIn("slow", 6)).toMatchObject({ p99Change: "×30", p99Ratio: 30 });
    expect(changeIn("failing", 100).p99Change).toBe("×30");
    expect(changeIn("failing", 6)).toMatchObject({ p99Change: "", p99Ratio: 0 });
  });
  test("takes only stored spans as evidence", () => {
    expect(verdictOf(one(1000, 100, 5), one(1000, 0, 5))).toBe("failing");
    expect(verdictOf(one(1000, 100, 5, 20), one(1000, 0, 5, 20))).toBe("usual");
  });
  test.each([
    [2, 1, "+100 %"],
    [0.5, 1, "−50 %"],
    [30, 1, "×30"],
    [1, 1, "0 %"],
    [1, 0, ""],
    [undefined, 1, ""],
  ])("from %s to %s is %s", (now, before, text) => expect(changeText(now, before)).toBe(text));
});

test("the row of a job is marked", () => {
  const job = { ...service("b", figures(5, 80)), isJob: true };
  const rows = rowsOf([service("a", figures(5, 80)), job], [], COMPLETE);
  expect(rows.map((one) => one.isJob)).toEqual([false, true]);
});

test("a trend pools steps with few stored spans, so that one error makes no spike", () => {
  const grid = stepped(range, 45);
  const steps = Array.from({ length: 20 }, (_, index) => ({
    start: unixNanos(range.start + BigInt(index * grid.stepNanos)),
    figures:
      index < 19
        ? { ...figures(640, 80, index === 9 ? 64 : 0), storedSpanCount: 10 }
        : figures(640, 80, 64),
  }));
  const { errors } = trendsOf(steps, grid);
  expect([errors[9], errors[19], errors[20]]).toEqual([0.02, 0.1, NaN]);
});

test("sparklines have whole steps, and charts keep the totals of theirs", () => {
  const late = { start: unixNanos(range.start + 7n), end: unixNanos(range.end + 7n) };
  const steps = [0n, 0n, 200_000_000_000n].map((offset) => ({
    start: unixNanos(range.start + offset),
    figures: figures(10, 160, 1),
  }));
  const grid = stepped(late, 45);
  expect(grid).toEqual({ range, stepNanos: 20e9 });
  const { rate } = trendsOf(steps, grid);
  expect([rate.length, rate[9], rate[10]]).toEqual([45, 0, 10]);
  const heat = heatOf(steps, steppedToEnd(late, 45));
  expect([heat.columns, heat.tally(), heat.tally(0, 1)]).toEqual([
    46,
    { count: 30, errors: 3 },
    { count: 20, errors: 2 },
  ]);
  expect((heat.quantile(0.5) ?? 0) / 2 ** 20).toBeCloseTo(0.95, 1);
});

test.each([
  [10, 1],
  [1, 1],
  [10, 4],
])("steady traffic has no drop in a last step of %d s, with %d steps per bar", (rest, factor) => {
  const grid = steppedToEnd({ ...range, end: unixNanos(range.end + BigInt(rest * 1e9)) }, 46);
  const steps = Array.from({ length: 46 }, (_, step) => ({
    start: unixNanos(range.start + BigInt(step * 20e9)),
    figures: figures(3 * (step < 45 ? 20 : rest), 160, 0),
  }));
  const heat = heatOf(steps, grid).coarser(factor);
  expect([heat.rate(0).count, heat.rate(heat.columns - 1).count]).toEqual([3, 3]);
});

test("span metrics give the deploys and the current versions", async () => {
  const series = (version: string, seconds: readonly number[]) => ({
    labels: { service: "a", service_version: version },
    timesUnixNano: seconds.map((one) => String(one * 1e9)),
    values: seconds.map(() => 5),
  });
  const http = new HttpClient("");
  const deployed = [series("1", [1010, 1020]), series("2", [1030, 1040]), series("3", [1040])];
  const steady = { ...series("7", [1040]), labels: { service: "b", service_version: "7" } };
  const call = vi
    .spyOn(http, "call")
    .mockResolvedValueOnce({ series: [...deployed, steady] })
    .mockResolvedValueOnce({ series: deployed });
  const found = await countedVersions(http, range);
  expect(call.mock.calls[1][1]).toMatchObject({ query: expect.stringContaining('service=~"a"') });
  expect(currentVersions(found).get("b")).toEqual(["7"]);
  expect(deploysOf(found, 10e9)[0]).toEqual({
    service: "a",
    version: "2",
    before: "1",
    isRollback: false,
    time: 1_020_000_000_000n,
  });
  expect(currentVersions(found).get("a")).toEqual(["2", "3"]);
});

test("log patterns with a long common prefix show where they differ", () => {
  const prefix =
    "posting for account <*> in book <*> could not be written to the ledger because of";
  expect(
    distinguished([`${prefix} a timeout`, `${prefix} a deadlock`, "posting accepted"]),
  ).toEqual([
    "posting for account …a timeout",
    "posting for account …a deadlock",
    "posting accepted",
  ]);
});

describe("the graph", () => {
  const call = (from: string, to: string, count: number, errors = 0): ServiceCalls => ({
    from: { type: "service", name: from, spanCondition: "", outsideScope: false },
    to: { type: "service", name: to, spanCondition: "", outsideScope: false },
    figures: { ...figures(count, 80, errors), p99: 1024 },
  });
  const graph = graphOf(
    {
      dependencies: [],
      calls: [
        call("a", "b", 10),
        call("c", "b", 5, 2),
        call("b", "d", 3),
        call("d", "e", 1),
        call("a", "d", 7),
        call("b", "b", 1),
      ],
    },
    [service("b", figures(200, 80, 1)), service("alone", figures(3, 80))],
    new Map(),
  );
  test("shows a service with its requests, not with the sum of its edges", () => {
    expect(graph.nodes.get("b")).toMatchObject({ count: 200, errors: 1 });
    expect(graph.nodes.get("alone")).toMatchObject({ count: 3 });
  });
  test("shows a queue with the server's totals, and links it to its page", () => {
    const queue = {
      type: "messaging",
      name: "q",
      spanCondition: ".x = 1 || .y = 1",
      outsideScope: false,
    } as const;
    const { nodes } = graphOf(
      {
        calls: [{ ...call("q", "c", 40), from: queue }],
        dependencies: [{ node: queue, figures: figures(15, 80, 1) }],
      },
      [],
      new Map(),
    );
    const node = nodes.get("messaging q")!;
    expect(node).toMatchObject({ count: 15, errors: 1 });
    expect(nodeLink(node, {})).toEqual({
      to: "/dependencies/$type",
      params: { type: "queue" },
      search: { name: "q" },
    });
    expect(callQuery(node, nodes.get("c")!)).toBe(
      '{ resource.service.name = "c" && (.x = 1 || .y = 1) }',
    );
  });
  test("is cut around a service, without short cuts past it", () => {
    const near = around(graph, "b", 1);
    expect([...near.nodes.keys()].sort()).toEqual(["a", "b", "c", "d"]);
    expect(near.edges.map((one) => one.from + one.to).sort()).toEqual(["ab", "bd", "cb"]);
    expect([...around(graph, "b", 2).nodes.keys()].sort()).toEqual(["a", "b", "c", "d", "e"]);
  });
});
