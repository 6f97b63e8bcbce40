import { expect, test } from "vitest";
import { traceFrom } from "../testRows";
import { groupsOf, sortGroups } from "./operations";

const TRACE = traceFrom([
  [0, 0, 100],
  [1, 0, 10, { name: 1, service: 1 }],
  [1, 20, 40, { name: 1, service: 1, flags: 1 }],
  [1, 60, 40, { name: 2, service: 1 }],
  [0, 50, 5, { flags: 1 << 7 }],
  [1, 50, 5, { name: 1, service: 2 }],
]);

test("spans are grouped by operation", () => {
  const groups = groupsOf(TRACE, "operation");
  expect(groups.map((one) => [one.service, one.name, one.count])).toEqual([
    [0, 0, 1],
    [1, 1, 2],
    [1, 2, 1],
    [2, 1, 1],
  ]);
  expect(groups[1]).toMatchObject({
    errors: 1,
    total: 50,
    self: 50,
    waited: 50,
    p50: 10,
    p99: 40,
    max: 40,
    longest: 2,
  });
});

test("by service, and by any column", () => {
  const groups = sortGroups(groupsOf(TRACE, "service"), "self", false);
  expect(groups.map((one) => [one.service, one.self, one.waited])).toEqual([
    [1, 90, 90],
    [0, 10, 10],
    [2, 5, 0],
  ]);
  expect(sortGroups(groups, "self", true)[0].service).toBe(2);
});
