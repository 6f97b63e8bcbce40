import { formatIso } from "./format";
import { DAY, HOUR, MINUTE, SECOND, unixNanos, unixNanosOfMillis, type UnixNanos } from "./units";
import { wallClock } from "./zone";

/**
 * A range as written in the URL: `now-15m` to `now`, or ISO times. Relative ranges stay relative.
 */
export interface RangeText {
  readonly from: string;
  readonly to: string;
}

/** A half-open range of event time. */
export interface ResolvedRange {
  readonly start: UnixNanos;
  readonly end: UnixNanos;
}

export const DEFAULT_RANGE: RangeText = { from: "now-15m", to: "now" };

const UNIT_NANOS: Record<string, number> = { s: SECOND, m: MINUTE, h: HOUR, d: DAY };

/** Parses a time; undefined if the string is invalid. */
export function resolveTime(text: string, nowMillis: number): UnixNanos | undefined {
  const trimmed = text.trim();
  const now = unixNanosOfMillis(nowMillis);
  if (trimmed === "now") {
    return now;
  }
  const relative = /^now\s*-\s*(\d{1,6})\s*([smhd])$/.exec(trimmed);
  if (relative) {
    return unixNanos(now - BigInt(relative[1]) * BigInt(UNIT_NANOS[relative[2]]));
  }
  return resolveIso(trimmed);
}

function resolveIso(text: string): UnixNanos | undefined {
  const match = /^(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d(?::\d\d)?)(?:\.(\d{1,9}))?Z?$/.exec(text);
  if (!match) {
    return undefined;
  }
  const time = match[2].length === 5 ? `${match[2]}:00` : match[2];
  const millis = Date.parse(`${match[1]}T${time}Z`);
  if (Number.isNaN(millis)) {
    return undefined;
  }
  return unixNanos(BigInt(millis) * 1_000_000n + BigInt((match[3] ?? "").padEnd(9, "0")));
}

/** The start of such a range may be in the object store, where a bound inside a rollup's slice costs a download. */
const LONG_NANOS = BigInt(2 * DAY);

/** Resolves a range; returns the default range if it is invalid. A long, relative range starts on the hour. */
export function resolveRange(range: RangeText, nowMillis: number): ResolvedRange {
  const start = resolveTime(range.from, nowMillis);
  const end = resolveTime(range.to, nowMillis);
  if (start === undefined || end === undefined || start >= end) {
    return resolveRange(DEFAULT_RANGE, nowMillis);
  }
  const isRounded = range.from.includes("now") && end - start >= LONG_NANOS;
  return { start: isRounded ? unixNanos(start - (start % BigInt(HOUR))) : start, end };
}

/** Extends a long range that ends now into the future, so that each of its buckets has whole slices of 10 s. */
export function inWholeSlices(
  range: ResolvedRange,
  buckets: number,
  nowMillis: number,
): ResolvedRange {
  const length = range.end - range.start;
  const unit = BigInt(buckets * 10 * SECOND);
  return length < LONG_NANOS || range.end < unixNanosOfMillis(nowMillis) - BigInt(MINUTE)
    ? range
    : { start: range.start, end: unixNanos(range.start + ((length + unit - 1n) / unit) * unit) };
}

export function isRelative({ from, to }: RangeText): boolean {
  return from.includes("now") || to.includes("now");
}

const MARGIN_NANOS = BigInt(MINUTE);

/** An absolute range around two times, in URL form; undefined if the given range includes both. */
export function rangeAround(
  first: UnixNanos,
  last: UnixNanos,
  range: ResolvedRange,
): RangeText | undefined {
  return first >= range.start && last < range.end
    ? undefined
    : {
        from: formatIso(unixNanos(first - MARGIN_NANOS)),
        to: formatIso(unixNanos(last + MARGIN_NANOS)),
      };
}

/** The adjacent range of the same length, before or after, in URL form. */
export function shifted({ start, end }: ResolvedRange, by: -1 | 1): RangeText {
  const length = (end - start) * BigInt(by);
  return { from: formatIso(unixNanos(start + length)), to: formatIso(unixNanos(end + length)) };
}

export function rangeLabel(range: RangeText): string {
  const relative = /^now-(\d+)([smhd])$/.exec(range.from);
  if (relative && range.to === "now") {
    return `Last ${relative[1]} ${relative[2] === "m" ? "min" : relative[2]}`;
  }
  const exact = [range.from, range.to].map(wallText);
  const seconds = exact.map((one) => one.slice(0, 19));
  const [from, to] = seconds[0] === seconds[1] ? exact : seconds;
  return `${from} to ${to.startsWith(`${from.slice(0, 10)} `) ? to.slice(11) : to}`;
}

/** Formats a time from the URL in the selected zone. */
export function wallText(text: string): string {
  const time = /now/.test(text) ? undefined : resolveTime(text, 0);
  return time === undefined
    ? text
    : wallClock(Number(time / 1_000_000n))
        .replace("T", " ")
        .replace(/\.000$/, "");
}
