import { expect, test } from "vitest";
import type { SpanSeries } from "../api/spanSeries";
import { unixNanos } from "../time/units";
import { deploysOf } from "./deploys";

/** Each version with the steps in which it sent spans; a value stands at the end of its step of 10. */
const series = (service: string, version: string, steps: readonly number[]): SpanSeries => ({
  labels: [
    { key: "service", type: "str", text: service },
    { key: "version", type: "str", text: version },
  ],
  times: steps.map((step) => unixNanos(BigInt(step * 10 + 10))),
  values: steps.map(() => 1),
  exemplars: [],
});
const shown = (list: readonly SpanSeries[]) =>
  deploysOf(list, 10).map((one) => `${one.service} ${one.before} to ${one.version} at ${one.time}`);

test("a new version after another one is a deploy, the first one is none", () =>
  expect(
    shown([series("a", "1", [0, 1, 2, 3]), series("a", "2", [3, 4, 5]), series("b", "1", [2])]),
  ).toEqual(["a 1 to 2 at 30"]));

test("two versions side by side are not deployed again and again", () =>
  expect(shown([series("a", "1", [0, 2, 4, 6]), series("a", "2", [1, 3, 5])])).toEqual([
    "a 1 to 2 at 10",
  ]));

test("going back is a deploy as well", () =>
  expect(shown([series("a", "1", [0, 1, 9]), series("a", "2", [2, 3, 4, 5])])).toEqual([
    "a 1 to 2 at 20",
    "a 2 to 1 at 90",
  ]));
