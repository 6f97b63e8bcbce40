import { DAY, HOUR, MICROSECOND, MILLISECOND, MINUTE, SECOND, type UnixNanos } from "./units";
import { wallClock } from "./zone";

/** `842 ns`, `12.4 µs`, `3.071 ms`, `1.204 s`, `2 min 3.4 s`, `3 h 04 min`, `3 d 2 h`. */
export function formatDuration(nanos: number): string {
  if (nanos < 0) {
    return `−${formatDuration(-nanos)}`;
  }
  if (nanos < MICROSECOND) {
    return `${Math.round(nanos)} ns`;
  }
  if (nanos < 999_950) {
    return `${(nanos / MICROSECOND).toFixed(nanos < 10 * MICROSECOND ? 2 : 1)} µs`;
  }
  if (nanos < 999_950_000) {
    const millis = nanos / MILLISECOND;
    return `${millis.toFixed(millis < 10 ? 3 : millis < 100 ? 2 : 1)} ms`;
  }
  if (nanos < MINUTE) {
    return `${(nanos / SECOND).toFixed(nanos < 10 * SECOND ? 3 : 2)} s`;
  }
  if (nanos < HOUR) {
    return `${Math.floor(nanos / MINUTE)} min ${((nanos % MINUTE) / SECOND).toFixed(1)} s`;
  }
  if (nanos < DAY) {
    return `${Math.floor(nanos / HOUR)} h ${pad(Math.floor((nanos % HOUR) / MINUTE), 2)} min`;
  }
  const hours = Math.floor((nanos % DAY) / HOUR);
  return `${Math.floor(nanos / DAY)} d${hours > 0 ? ` ${hours} h` : ""}`;
}

/** Three digits, for figures that are made of many durations: `184 µs`, `3.91 ms`, `12.4 s`. */
export function formatRough(nanos: number): string {
  const [unit, name] =
    nanos < 999.5
      ? [1, "ns"]
      : nanos < 999.5 * MICROSECOND
        ? [MICROSECOND, "µs"]
        : nanos < 999.5 * MILLISECOND
          ? [MILLISECOND, "ms"]
          : [SECOND, "s"];
  const value = nanos / unit;
  return nanos >= MINUTE
    ? formatStep(Math.round(nanos / SECOND) * SECOND)
    : `${value.toFixed(unit === 1 || value >= 99.95 ? 0 : value >= 9.995 ? 1 : 2)} ${name}`;
}

/** `10 s`, `5 min`, `2 h`: formats user-chosen durations without trailing zeros. */
export function formatStep(nanos: number): string {
  return formatDuration(nanos)
    .replace(/\.0+(?= )/, "")
    .replace(/ 0 s$/, "")
    .replace(/ 00 min$/, "");
}

/** Full precision: `812.204 µs`, `1.672408 ms`. A double loses digits beyond 104 days. */
export function formatExact(nanos: number): string {
  const size = Math.abs(nanos);
  if (size > Number.MAX_SAFE_INTEGER) {
    return formatDuration(nanos);
  }
  if (size < MICROSECOND) {
    return `${nanos} ns`;
  }
  const [unit, name, digits] =
    size < MILLISECOND
      ? [MICROSECOND, "µs", 3]
      : size < SECOND
        ? [MILLISECOND, "ms", 6]
        : [SECOND, "s", 9];
  return `${(nanos / unit).toFixed(digits)} ${name}`;
}

/** `+1.672408 ms`: a place on a trace's own time axis. */
export function formatOffset(nanos: number): string {
  return nanos < 0 ? `−${formatExact(-nanos)}` : `+${formatExact(nanos)}`;
}

/** `+394.9 ms`: the distance of two events, outside a trace's time axis. */
export function formatDistance(nanos: number): string {
  return (nanos < 0 ? "" : "+") + formatDuration(nanos);
}

/** `12,500`, as in the server's sentences. */
export function formatCount(count: number | bigint): string {
  return String(typeof count === "bigint" ? count : Math.round(count)).replace(
    /\B(?=(\d{3})+(?!\d))/g,
    ",",
  );
}

/** `811`, `16.5 K`, `1.42 M`: for columns where the size matters and the last digit does not. */
export function formatShort(count: number): string {
  if (count < 10_000) {
    return formatCount(count);
  }
  const [unit, name] = count < 1e6 ? [1e3, "K"] : count < 1e9 ? [1e6, "M"] : [1e9, "G"];
  const value = count / unit;
  return `${value.toFixed(value < 10 ? 2 : value < 100 ? 1 : 0)} ${name}`;
}

/**
 * Formats an estimate without the digits that its margin makes meaningless: 2,876,543 ± 40,000 is
 * `2,880,000`. Without a finite margin, it has two digits.
 */
export function formatRounded(
  value: number,
  margin: number,
  format: (value: number) => string,
): string {
  const place = (one: number) => Math.floor(Math.log10(Math.abs(one)));
  const digits = margin > 0 && margin < Infinity ? place(value) - place(margin) + 1 : 2;
  const rounded = Number(value.toPrecision(Math.min(6, Math.max(1, digits))));
  return format(rounded).replace(/\.0+\b|(\.\d*[1-9])0+\b/, "$1");
}

export function formatRate(count: number, seconds: number): string {
  const rate = count / Math.max(1e-9, seconds);
  return `${rate < 10 ? Number(rate.toPrecision(2)) : formatShort(Math.round(rate))}/s`;
}

export function formatBytes(bytes: number): string {
  if (bytes < 1000) {
    return `${bytes} B`;
  }
  const [unit, name] =
    bytes < 1e6
      ? [1e3, "kB"]
      : bytes < 1e9
        ? [1e6, "MB"]
        : bytes < 1e12
          ? [1e9, "GB"]
          : [1e12, "TB"];
  return `${(bytes / unit).toFixed(bytes / unit < 10 ? 1 : 0)} ${name}`;
}

/** A dash if `whole` is zero: a service without requests has no error ratio. */
export function formatPercent(part: number, whole: number): string {
  if (whole === 0) {
    return "–";
  }
  const percent = (100 * part) / whole;
  const digits = percent === 0 || percent === 100 ? 0 : percent < 1 ? 2 : percent < 10 ? 2 : 1;
  return `${percent.toFixed(digits)} %`;
}

/** `just now`, `4 s ago`, `12 min ago`, `3 h ago`. */
export function formatAge(nanos: number): string {
  return nanos < SECOND ? "just now" : `${formatWhole(nanos)} ago`;
}

/** `4 s`, `12 min`, `3 h`: a whole number of one unit, for durations that keep changing. */
export function formatWhole(nanos: number): string {
  if (nanos < MINUTE) {
    return `${Math.max(1, Math.round(nanos / SECOND))} s`;
  }
  if (nanos < HOUR) {
    return `${Math.round(nanos / MINUTE)} min`;
  }
  return nanos < 2 * DAY ? `${Math.round(nanos / HOUR)} h` : `${Math.round(nanos / DAY)} d`;
}

/** A time of day in the chosen zone, in the parts that are drawn with different weight. */
export interface TimeParts {
  readonly date: string;
  readonly hourMinute: string;
  readonly secondMillis: string;
  readonly micros: string;
  readonly nanos: string;
}

export function timeParts(time: UnixNanos): TimeParts {
  const iso = wallClock(Number(time / 1_000_000n));
  const below = pad(Number(time % 1_000_000n), 6);
  return {
    date: iso.slice(0, 10),
    hourMinute: iso.slice(11, 17),
    secondMillis: iso.slice(17, 23),
    micros: below.slice(0, 3),
    nanos: below.slice(3),
  };
}

/** `2026-11-24T09:31:02.118204377Z`: UTC, for URLs. */
export function formatIso(time: UnixNanos): string {
  return `${new Date(Number(time / 1_000_000n)).toISOString().slice(0, -1)}${pad(Number(time % 1_000_000n), 6)}Z`;
}

/** `2026-11-24 09:31:02` in the chosen zone. */
export function formatWall(time: UnixNanos): string {
  return wallClock(Number(time / 1_000_000n))
    .slice(0, 19)
    .replace("T", " ");
}

/** `2026-11-24 09:31` in the chosen zone. */
export function formatMinute(time: UnixNanos): string {
  return formatWall(time).slice(0, 16);
}

/**
 * `09:31:02`, for a point of a chart. Has milliseconds unless they are zero, and the date unless it
 * is today in the chosen zone.
 */
export function formatChartTime(time: UnixNanos, nowMillis = Date.now()): string {
  const { date, hourMinute, secondMillis } = timeParts(time);
  const clock = hourMinute + secondMillis.replace(".000", "");
  return wallClock(nowMillis).startsWith(date) ? clock : `${date.slice(5)} ${clock}`;
}

/** `09:31` in the chosen zone. */
export function formatClock(time: UnixNanos): string {
  return formatWall(time).slice(11, 16);
}

function pad(value: number, width: number): string {
  return String(value).padStart(width, "0");
}
