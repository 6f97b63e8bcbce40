import { expect, test } from "vitest";
import { levelOf } from "./thresholds";

test.each([
  [0.5, undefined],
  [1, "warn"],
  [7, "error"],
] as const)("%d is %s", (value, level) =>
  expect(
    levelOf(value, [
      { from: 5, level: "error" },
      { from: 1, level: "warn" },
    ]),
  ).toBe(level),
);
