import { expect, test } from "vitest";
import { Random } from "../../bench/random";
import { suggestedLimit } from "./suggestedLimit";

const STEPS = 8_640;
const day = (value: (step: number) => number) =>
  Float64Array.from({ length: STEPS }, (_, step) => value(step));
const noise = (random: Random) => 0.01 + 0.03 * random.next() ** 4;

test.each([1, 2, 3, 4, 5])("a noisy healthy day never reaches the threshold (seed %i)", (seed) => {
  const random = new Random(seed);
  const values = day(() => noise(random));
  expect(suggestedLimit([values])).toBe(0.06);
});

test("a spike exceeds the threshold, whether it is current or past", () => {
  const random = new Random(1);
  const current = day((step) => (step > STEPS - 60 ? 0.12 : noise(random)));
  const past = day((step) => (step > 100 && step < 160 ? 0.9 : noise(random)));
  expect(suggestedLimit([current])).toBe(0.06);
  expect(suggestedLimit([past])).toBe(0.45);
  expect(suggestedLimit([past, current])).toBe(0.06);
});

test("trading hours and a busier series are not spikes", () => {
  expect(suggestedLimit([day((step) => (step > STEPS * 0.7 ? 100 : 1))])).toBe(150);
  const quiet = Array.from({ length: 20 }, () => day(() => 1));
  expect(suggestedLimit([...quiet, day(() => 100)])).toBe(150);
});

test("a ratio gets a threshold that it can exceed", () => {
  expect(suggestedLimit([Float64Array.of(0, 0)], "ratio")).toBe(0.01);
  expect(suggestedLimit([Float64Array.of(0, 0)], "%")).toBe(1);
  expect(suggestedLimit([Float64Array.of(0.02, 0.02)], "ratio")).toBe(0.03);
  expect(suggestedLimit([Float64Array.of(0.8, 0.8)], "ratio")).toBe(0.9);
  expect(suggestedLimit([Float64Array.of(200, 200)], "%")).toBe(300);
  expect(suggestedLimit([Float64Array.of(0, 0)], "s")).toBe(1);
});

test("zero, negative and missing values", () => {
  expect(suggestedLimit([Float64Array.of(0, 0)])).toBe(1);
  expect(suggestedLimit([Float64Array.of(-12, -10, NaN)])).toBe(-5);
  expect(suggestedLimit([Float64Array.of(NaN)])).toBeUndefined();
});
