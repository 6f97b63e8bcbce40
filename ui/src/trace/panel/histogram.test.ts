import { expect, test } from "vitest";
import { histogramOf, percentileName } from "./histogram";

test("each duration falls into the bar over its place", () => {
  // 1 to 2 µs in eight buckets, ten spans each.
  const histogram = histogramOf(
    { zeroCount: 0, offset: 80, counts: [10, 10, 10, 10, 10, 10, 10, 10] },
    1_500,
  );
  expect(histogram.bars).toHaveLength(8);
  expect([histogram.least, histogram.greatest]).toEqual([1024, 2048]);
  const own = histogram.bars.findIndex((bar) => bar.holdsOwn);
  expect(histogram.place(1_500)).toBeGreaterThan(histogram.bars[own].left);
  expect(histogram.place(1_500)).toBeLessThanOrEqual(
    histogram.bars[own].left + histogram.bars[own].width,
  );
});

test("a span far beyond the others makes the axis longer, not the bars more", () => {
  const histogram = histogramOf({ zeroCount: 0, offset: 80, counts: [10, 5] }, 1e9);
  expect(histogram.bars.length).toBeLessThanOrEqual(32);
  expect(histogram.bars[histogram.bars.length - 1].holdsOwn).toBe(true);
  expect(histogram.place(1e9)).toBeGreaterThan(0.9);
});

test("no spans, no bars, no duration", () => {
  expect(
    histogramOf({ zeroCount: 3, offset: 0, counts: [] }, 0).bars.every((bar) => bar.height === 0),
  ).toBe(true);
});

test.each([
  [0.997, "p99.7"],
  [0.5, "p50"],
  [0.9999, "p99.99"],
  [1, "p99.99"],
  [0, "p0"],
  [0.94, "p94"],
])("%d is %s", (share, name) => expect(percentileName(share)).toBe(name));
