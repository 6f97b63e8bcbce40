import { expect, test } from "vitest";
import { readSearches } from "./browserSearches";

test("what was kept by hand or by another version does no harm", () =>
  expect(
    [null, "{", "5", '[1, null, {"name": "a"}, {"name": "a", "search": "?q=b"}]'].map(readSearches),
  ).toEqual([[], [], [], [{ name: "a", search: "?q=b" }]]));
