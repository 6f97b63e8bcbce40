import type { Tally } from "../api/intervals";
import type { ResolvedRange } from "../time/range";
import { unixNanos, type UnixNanos } from "../time/units";
import { bucketOf, bucketStart, type Heat, type Measure } from "./heat";

/** A selection in a plot: a time range and, on a heatmap, a duration range. Starts are inclusive, ends exclusive. */
export interface Box extends ResolvedRange {
  /** In nanoseconds; undefined: whatever the duration. */
  readonly durations: { readonly from: number; readonly to: number } | undefined;
}

/** `START-END` in Unix nanoseconds, and `,FROM-TO` in nanoseconds. */
export function boxText({ start, end, durations }: Box): string {
  return `${start}-${end}${durations ? `,${durations.from}-${durations.to}` : ""}`;
}

const BOX_PATTERN = /^(\d{1,19})-(\d{1,19})(?:,(\d{1,19})-(\d{1,19}))?$/;

export function readBox(text: string | undefined): Box | undefined {
  const match = BOX_PATTERN.exec(text ?? "");
  if (!match || BigInt(match[1]) >= BigInt(match[2])) {
    return undefined;
  }
  return {
    start: unixNanos(BigInt(match[1])),
    end: unixNanos(BigInt(match[2])),
    durations:
      match[3] === undefined ? undefined : { from: Number(match[3]), to: Number(match[4]) },
  };
}

/** Extends a box to whole cells, so that counts and queries cover the same spans. */
export function snapped(box: Box, heat: Heat): Box {
  const step = BigInt(heat.stepNanos);
  const start = (box.start / step) * step;
  const end = ((box.end + step - 1n) / step) * step;
  const durations = box.durations && {
    from: bucketStart(bucketOf(box.durations.from)),
    to: bucketStart(bucketOf(Math.max(box.durations.from, box.durations.to - 1)) + 1),
  };
  return { start: unixNanos(start), end: unixNanos(end > start ? end : start + step), durations };
}

export function tallyIn(box: Box, heat: Heat): Tally {
  const step = BigInt(heat.stepNanos);
  const from = Number((box.start - heat.start) / step);
  const to = Number((box.end - heat.start) / step);
  return box.durations
    ? heat.tally(from, to, bucketOf(box.durations.from), bucketOf(box.durations.to))
    : heat.tally(from, to);
}

/** Cells by which a side of a box moves. */
export interface Shift {
  readonly start: number;
  readonly end: number;
  readonly from: number;
  readonly to: number;
}

/** Moves the sides of a snapped box by whole cells; it keeps at least one and stays within the range. */
export function shifted(box: Box, by: Shift, heat: Heat): Box {
  const step = BigInt(heat.stepNanos);
  const last = heat.columnStart(heat.columns);
  const clamp = (time: bigint): UnixNanos =>
    unixNanos(time < heat.start ? heat.start : time > last ? last : time);
  const start = clamp(box.start + BigInt(by.start) * step);
  const end = clamp(box.end + BigInt(by.end) * step);
  const durations = box.durations && {
    from: bucketStart(bucketOf(box.durations.from) + by.from),
    to: bucketStart(bucketOf(box.durations.to) + by.to),
  };
  const isEmpty = start >= end || (durations !== undefined && durations.from >= durations.to);
  return isEmpty ? box : { start, end, durations };
}

/** As a condition of TraceQL on a single span; empty where any duration will do. */
export function boxCondition({ durations }: Box, measure: Measure): string {
  if (durations === undefined) {
    return "";
  }
  const below = `${measure} < ${durations.to}ns`;
  // The lowest row also has the negative values.
  return durations.from === 0 ? below : `${measure} >= ${durations.from}ns && ${below}`;
}

/**
 * The initial box for keyboard selection: the slowest tenth of the spans in the middle of the
 * range.
 */
export function firstBox(heat: Heat, withDurations: boolean): Box {
  const from = Math.floor(heat.columns * 0.4);
  const to = Math.max(from + 1, Math.ceil(heat.columns * 0.6));
  const low = bucketOf(heat.quantile(0.9) ?? 1);
  return {
    start: heat.columnStart(from),
    end: heat.columnStart(to),
    durations: withDurations
      ? { from: bucketStart(low), to: bucketStart(Math.max(low + 1, heat.highest)) }
      : undefined,
  };
}
