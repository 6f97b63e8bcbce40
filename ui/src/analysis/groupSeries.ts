import { coverageOf } from "../api/completeness";
import { coversStep, type TimeGrid } from "../api/queried";
import { stepNanosFor, type Line } from "../series/chartData";
import type { ResolvedRange } from "../time/range";
import { unixNanos } from "../time/units";
import { evaluateFor, largestError, windowOf, type Evaluate } from "./evaluate";
import { keyOf, type Calculation, type Group, type QueryBuilder } from "./model";

/** The charts show the first rows of the table. */
export const CHARTED_MAX = 20;
const STEPS = 120;

export interface GroupSeries {
  readonly grid: TimeGrid;
  readonly groups: readonly Group[];
  /** By calculation, group and step; NaN where there is no value. */
  readonly values: readonly (readonly Float64Array[])[];
  /** By calculation and group: the confidence intervals of an estimate. */
  readonly bands?: readonly (readonly Line["band"][])[];
  readonly percentileError: number | undefined;
}

/** Aligned steps that cover the whole range, so that the newest data is in the last one. */
export function stepsOf({ start, end }: ResolvedRange): TimeGrid {
  const stepNanos = stepNanosFor(Number(end - start), STEPS);
  const step = BigInt(stepNanos);
  const first = start / step + 1n;
  const last = (end + step - 1n) / step;
  return { start: unixNanos(first * step), stepNanos, steps: Number(last - first) + 1 };
}

interface SeriesRequest {
  readonly builder: QueryBuilder;
  readonly calculations: readonly Calculation[];
  readonly groups: readonly Group[];
  /** Whether there are other groups, which the queries should exclude. */
  readonly hasOthers: boolean;
  readonly grid: TimeGrid;
  readonly evaluate: Evaluate;
}

export async function loadGroupSeries(request: SeriesRequest): Promise<GroupSeries> {
  const { builder, calculations, groups, hasOthers, grid, evaluate } = request;
  const results = await Promise.all(
    calculations.map((calculation) => {
      const run = (batch?: readonly Group[]) =>
        evaluate(builder.query(calculation, windowOf(grid.stepNanos), batch), grid);
      return hasOthers ? evaluateFor(groups, run) : run();
    }),
  );
  const lines = results.map(({ series, statistics }, index) => {
    const coverage = coverageOf(statistics);
    const byKey = new Map(series.map((one) => [keyOf(one.group), one]));
    return groups.map((group) => {
      const { times = [], values = [], confidence } = byKey.get(keyOf(group)) ?? {};
      const bySteps = (points: readonly number[]) => {
        const steps = new Float64Array(grid.steps).map((_, step) =>
          calculations[index].function === "count" && coversStep(coverage, grid, step) ? 0 : NaN,
        );
        times.forEach((time, point) => {
          steps[Math.round(Number(time - grid.start) / grid.stepNanos)] = points[point];
        });
        return steps;
      };
      const band = confidence && {
        low: bySteps(confidence.lower),
        high: bySteps(confidence.upper),
      };
      return { values: bySteps(values), band };
    });
  });
  const values = lines.map((ofGroups) => ofGroups.map((one) => one.values));
  const bands = lines.map((ofGroups) => ofGroups.map((one) => one.band));
  return { grid, groups, values, bands, percentileError: largestError(results) };
}
