import { describe, expect, test } from "vitest";
import {
  formatAge,
  formatBytes,
  formatChartTime,
  formatCount,
  formatDistance,
  formatDuration,
  formatExact,
  formatIso,
  formatOffset,
  formatPercent,
  formatRough,
  formatShort,
  formatStep,
  timeParts,
} from "./format";
import { unixNanos } from "./units";

describe("formatDuration", () => {
  test.each([
    [0, "0 ns"],
    [842, "842 ns"],
    [999, "999 ns"],
    [5_280, "5.28 µs"],
    [12_400, "12.4 µs"],
    [999_949, "999.9 µs"],
    [999_950, "1.000 ms"],
    [3_071_204, "3.071 ms"],
    [38_204_377, "38.20 ms"],
    [401_770_000, "401.8 ms"],
    [1_204_000_000, "1.204 s"],
    [123_400_000_000, "2 min 3.4 s"],
    [11_040e9, "3 h 04 min"],
    [7 * 86_400e9, "7 d"],
    [269_000e9, "3 d 2 h"],
    [-842, "−842 ns"],
  ])("%d ns is %s", (nanos, text) => expect(formatDuration(nanos)).toBe(text));
});

test.each([
  [842, "842 ns"],
  [1_234, "1.23 µs"],
  [184_200, "184 µs"],
  [999_600, "1.00 ms"],
  [3_914_000, "3.91 ms"],
  [12_440_000_000, "12.4 s"],
  [90e9, "1 min 30 s"],
])("roughly, %d ns is %s", (nanos, text) => expect(formatRough(nanos)).toBe(text));

test("chosen durations have no zeros at their end", () => {
  expect([1e9, 10e9, 1.5e9, 300e9, 7_200e9, 86_400e9, 2e6].map(formatStep)).toEqual([
    "1 s",
    "10 s",
    "1.500 s",
    "5 min",
    "2 h",
    "1 d",
    "2 ms",
  ]);
});

test("exact durations keep every nanosecond", () => {
  expect(formatExact(812_204)).toBe("812.204 µs");
  expect(formatExact(1_672_408)).toBe("1.672408 ms");
  expect(formatExact(1_795_512_662e9)).toBe("20781 d 9 h");
  expect(formatOffset(-95)).toBe("−95 ns");
  expect(formatOffset(0)).toBe("+0 ns");
});

test("distances and chart times have only the digits that a reader uses", () => {
  expect([394_875_992, -12_400].map(formatDistance)).toEqual(["+394.9 ms", "−12.4 µs"]);
  const millis = 1_795_512_662_000;
  const time = unixNanos(BigInt(millis) * 1_000_000n);
  expect(formatChartTime(time, millis)).toBe("09:31:02");
  expect(formatChartTime(unixNanos(time + 250_000_000n), millis)).toBe("09:31:02.250");
  expect(formatChartTime(time, millis + 15 * 3_600_000)).toBe("11-24 09:31:02");
});

test("counts are parted by thin spaces and shortened from ten thousand", () => {
  expect(formatCount(1_234_567)).toBe("1,234,567");
  expect(formatShort(9_999)).toBe("9,999");
  expect(formatShort(16_500)).toBe("16.5 K");
  expect(formatShort(1_420_000)).toBe("1.42 M");
});

test("a time stamp keeps its nine digits", () => {
  const time = unixNanos(1_795_512_662_118_204_377n);
  expect(formatIso(time)).toBe("2026-11-24T09:31:02.118204377Z");
  expect(timeParts(time)).toEqual({
    date: "2026-11-24",
    hourMinute: "09:31:",
    secondMillis: "02.118",
    micros: "204",
    nanos: "377",
  });
});

test("sizes, shares and ages", () => {
  expect([
    formatBytes(999),
    formatBytes(1_843_200),
    formatBytes(15e12),
    formatPercent(4, 1000),
    formatPercent(0, 0),
  ]).toEqual(["999 B", "1.8 MB", "15 TB", "0.40 %", "–"]);
  expect([formatAge(4e8), formatAge(42e9), formatAge(720e9), formatAge(3 * 3600e9)]).toEqual([
    "just now",
    "42 s ago",
    "12 min ago",
    "3 h ago",
  ]);
});
