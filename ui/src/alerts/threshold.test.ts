import { expect, test } from "vitest";
import { thresholdOf } from "./threshold";

test("a comparison with a number has a measured side and a threshold", () => {
  expect(thresholdOf('histogram_quantile(0.99, sum(rate(a{x=">"}[5m]))) > 0.0025')).toEqual({
    measured: 'histogram_quantile(0.99, sum(rate(a{x=">"}[5m])))',
    operator: ">",
    value: 0.0025,
  });
  expect(thresholdOf("a / b\n  <= 1e-3")).toEqual({
    measured: "a / b",
    operator: "<=",
    value: 0.001,
  });
});

test.each(["up", "a > b", "a > 1 and b > 2", "absent(up)", "sum(a > 1)"])(
  "%s has no threshold",
  (query) => expect(thresholdOf(query)).toBeUndefined(),
);
