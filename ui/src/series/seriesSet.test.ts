import { expect, test } from "vitest";
import { gridOf, readFrame } from "../api/queried";
import { unixNanos } from "../time/units";
import { intervalOf, legendOf, orderedBy, seriesSetOf } from "./seriesSet";
import { sampleExemplars } from "./sampleExemplars";

const grid = gridOf({ start: unixNanos(0n), end: unixNanos(3n) }, 1);
const set = (...series: [Record<string, string>, number[]][]) =>
  seriesSetOf(
    readFrame(
      {
        series: series.map(([labels, values]) => ({
          labels,
          values,
          timesUnixNano: values.map((_, k) => String(k)),
        })),
      },
      grid,
    ),
  );

test("series are named by their distinguishing labels", () => {
  expect(
    set(
      [{ __name__: "up", job: "a", host: "x" }, [1]],
      [{ __name__: "up", job: "a", host: "y" }, [2]],
    ).names,
  ).toEqual(["x", "y"]);
  expect(
    set([{ __name__: "up", host: "x" }, [1]], [{ __name__: "down", host: "y" }, [2]]).names,
  ).toEqual(["up host=x", "down host=y"]);
  expect(set([{ __name__: "up" }, [1]]).names).toEqual(["up"]);
  expect(set([{}, [1]]).names).toEqual(["value"]);
});

test("values are summed up without what is missing, and sorted with it last", () => {
  const three = set([{ a: "1" }, [4, 2]], [{ a: "2" }, [9]], [{ a: "3" }, [NaN]]);
  expect([three.last[0], three.min[0], three.max[0], three.mean[0]]).toEqual([2, 2, 4, 3]);
  expect([...orderedBy(three, "max", false)]).toEqual([1, 0, 2]);
  expect([...orderedBy(three, "max", true)]).toEqual([0, 1, 2]);
  expect([...orderedBy(three, "name", true)]).toEqual([0, 1, 2]);
});

test("a legend has the labels it names", () =>
  expect(legendOf("{{job}} on {{ host }}{{none}}", { job: "a", host: "x" })).toBe("a on x"));

test("of many exemplars the greatest of each interval of time stay", () => {
  const exemplar = (time: bigint, value: number) => ({
    time: unixNanos(time),
    value,
    labels: {},
    traceId: "",
    spanId: "",
  });
  const left = sampleExemplars(
    [exemplar(1n, 5), exemplar(4n, 9), exemplar(12n, 1)],
    { start: unixNanos(0n), end: unixNanos(100n) },
    10,
  );
  expect(left.map((one) => one.value)).toEqual([9, 1]);
});

test("an estimate with empty steps has no minimum or mean", () => {
  const confidence = { lower: [50, 120], upper: [190, "Infinity" as const] };
  const series = [
    ["0", "1"],
    ["0", "2"],
  ].map((timesUnixNano) => ({ timesUnixNano, values: [100, 200], confidence }));
  const estimate = seriesSetOf(readFrame({ series }, grid));
  expect([[...estimate.min], [...estimate.mean]]).toEqual([
    [100, NaN],
    [150, NaN],
  ]);
  expect(intervalOf(estimate, 1, "last")).toEqual([120, Infinity]);
  expect(intervalOf(estimate, 1, "max")).toEqual([-Infinity, Infinity]);
});
