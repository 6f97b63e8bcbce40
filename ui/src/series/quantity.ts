import { formatShort } from "../time/format";

/** Seconds in a unit of time, by its UCUM name. */
const SECONDS: Readonly<Record<string, number>> = {
  s: 1,
  ms: 1e-3,
  us: 1e-6,
  ns: 1e-9,
  min: 60,
  h: 3600,
  d: 86_400,
};
const TIME_STEPS: readonly (readonly [number, string])[] = [
  [86_400, "d"],
  [3600, "h"],
  [60, "min"],
  [1, "s"],
  [1e-3, "ms"],
  [1e-6, "µs"],
  [1e-9, "ns"],
];
const BYTES: Readonly<Record<string, number>> = {
  By: 1,
  KiBy: 1024,
  MiBy: 1024 ** 2,
  GiBy: 1024 ** 3,
  kBy: 1e3,
  MBy: 1e6,
  GBy: 1e9,
};
const BYTE_STEPS: readonly (readonly [number, string])[] = [
  [1e12, "TB"],
  [1e9, "GB"],
  [1e6, "MB"],
  [1e3, "kB"],
  [1, "B"],
];
const COUNT_STEPS: readonly (readonly [number, string])[] = [
  [1e9, "G"],
  [1e6, "M"],
  [1e3, "K"],
];
const DIGITS = 3;
const DIGITS_MAX = 12;

/** Formats a value with a readable unit: `812 µs`, `1.4 GB/s`, `4.1 %`, `16.5 K`. */
export function formatQuantity(value: number, unit: string, precision = DIGITS): string {
  return withDigits(value, unit, precision);
}

/** Formats the ticks of an axis, with as many significant digits as distinguish them. */
export function formatTicks(values: readonly number[], unit: string): string[] {
  for (let precision = DIGITS; ; precision++) {
    const texts = values.map((one) => withDigits(one, unit, precision));
    if (new Set(texts).size === texts.length || precision === DIGITS_MAX) {
      return texts;
    }
  }
}

function withDigits(value: number, unit: string, precision: number): string {
  if (!Number.isFinite(value)) {
    return Number.isNaN(value) ? "" : value > 0 ? "+Inf" : "−Inf";
  }
  if (value < 0) {
    return `−${withDigits(-value, unit, precision)}`;
  }
  const [base, per] = unit.split("/");
  const suffix = per ? `/${per}` : "";
  if (SECONDS[base] !== undefined && !per) {
    return stepped(value * SECONDS[base], TIME_STEPS, "s", precision);
  }
  if (BYTES[base] !== undefined) {
    return stepped(value * BYTES[base], BYTE_STEPS, "B", precision) + suffix;
  }
  if (unit === "%" || unit === "ratio") {
    return `${digits(unit === "%" ? value : value * 100, precision)} %`;
  }
  const name = base === "" || base === "1" || base.startsWith("{") ? "" : ` ${base}`;
  const number =
    value < 10_000
      ? digits(value, precision)
      : precision <= DIGITS
        ? formatShort(value)
        : stepped(value, COUNT_STEPS, "", precision);
  return `${number}${name}${suffix}`;
}

function stepped(
  value: number,
  steps: readonly (readonly [number, string])[],
  zero: string,
  precision: number,
): string {
  // A value that rounds up to the next step belongs there.
  const step =
    steps.find(([size]) => value >= size * (1 - 0.5 / 10 ** precision)) ?? steps[steps.length - 1];
  return value === 0 ? `0 ${zero}` : `${digits(value / step[0], precision)} ${step[1]}`;
}

function digits(value: number, precision: number): string {
  return String(
    value >= 10 ** (precision - 1) ? Math.round(value) : Number(value.toPrecision(precision)),
  );
}

/** Functions whose result has the unit of their argument. */
const KEEPS_UNIT =
  /\b(?:histogram_quantile|histogram_avg|histogram_sum|quantile_over_time|avg_over_time|max_over_time|min_over_time|last_over_time)\b/;
const CHANGES_UNIT =
  /\b(?:count|count_values|count_over_time|present_over_time|absent|changes|resets|time|histogram_count|histogram_fraction|group|log2|log10|ln|exp|sqrt|stddev|stdvar|timestamp)\s*(?:by|without|\()/;
const NAME =
  /(?<![\w"=~])[a-zA-Z_:][\w:]*?_(seconds|milliseconds|bytes|ratio|total|count|sum|bucket)(?:_(total|bucket|sum|count))?(?=[\s{[)]|$)/g;

/** Infers an expression's unit from the name of its single metric; empty if unknown. */
export function unitOfQuery(query: string): string {
  const bare = query
    .replace(/\bor vector\(0\)\s*$/, "")
    .replace(/\{[^}]*\}/g, "")
    .replace(/\[[^\]]*\]/g, "");
  const found = [...bare.matchAll(NAME)];
  if (
    found.length !== 1 ||
    /[-+*/^%]|\b(?:and|or|unless)\b/.test(bare) ||
    CHANGES_UNIT.test(bare)
  ) {
    return "";
  }
  const [, measure, part] = found[0];
  const unit =
    measure === "seconds"
      ? "s"
      : measure === "milliseconds"
        ? "ms"
        : measure === "bytes"
          ? "By"
          : measure === "ratio"
            ? "ratio"
            : "";
  const isRate = /\b(?:rate|irate|deriv)\s*\(/.test(bare);
  if (KEEPS_UNIT.test(bare)) {
    return unit;
  }
  const isCount =
    measure === "total" ||
    measure === "count" ||
    measure === "bucket" ||
    part === "count" ||
    part === "bucket";
  return !isRate ? (isCount ? "" : unit) : isCount ? "1/s" : unit === "By" ? "By/s" : "";
}

/** Whether an expression's values are measured in the unit of the exemplars of its metric. */
export function measuresExemplars(query: string): boolean {
  return /\bhistogram_(?:quantile|avg)\b/.test(query);
}
