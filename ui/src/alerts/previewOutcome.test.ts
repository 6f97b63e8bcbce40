import { expect, test } from "vitest";
import { HOUR } from "../time/units";
import { missingDataClause } from "./previewOutcome";

const week = (hours: number) =>
  Float64Array.from({ length: 168 }, (_, step) => (step < 168 - hours ? NaN : 0));

test("a claim covers only the time with results", () => {
  expect(missingDataClause([week(4), week(168)], HOUR)).toBe("");
  expect(missingDataClause([week(0), week(4)], HOUR)).toBe(", with only 4 h of results");
  expect(missingDataClause([week(4).reverse(), week(2)], HOUR)).toBe(", with only 6 h of results");
  expect(missingDataClause([week(0)], HOUR)).toBe(", which has no results");
  expect(missingDataClause([], HOUR)).toBe(", which has no results");
});
