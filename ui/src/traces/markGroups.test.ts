import { expect, test } from "vitest";
import type { Deploy } from "./deploys";
import { deploysIn } from "./deploysIn";
import { markGroups } from "./markGroups";

test("marks whose labels would overlap are merged, also at the end of the axis", () => {
  expect(markGroups([480, 10, 60, 110, 350], (x) => x, 100, 500)).toEqual([
    { left: 10, marks: [10, 60] },
    { left: 110, marks: [110] },
    { left: 350, marks: [350, 480] },
  ]);
});

test.each([
  ["filter", "", "ab"],
  ["filter", "service:a status:error", "a"],
  ["filter", "service:shop/b", "b"],
  ["filter", "service:c", ""],
  ["filter", "service:a OR status:error", "ab"],
  ["traceql", '{ resource.service.name = "a" && status = error }', "a"],
  ["traceql", '{ resource.service.name = "a" } >> {}', "ab"],
] as const)(
  "the plot of the %s query '%s' marks the deploys of '%s'",
  (language, text, expected) => {
    const deploys = deploysIn({ language, text }, [{ service: "a" }, { service: "b" }] as Deploy[]);
    expect(deploys.map(({ service }) => service).join("")).toBe(expected);
  },
);
