import { expect, test } from "vitest";
import { Steady } from "./steady";

test("rows keep their order, and new ones follow", () => {
  const steady = new Steady("estimate");
  const orders = ["AB", "CBA", "CA", "BCA"].map((rows) => steady.order([...rows], String).join(""));
  expect(orders).toEqual(["AB", "ABC", "AC", "ABC"]);
});

test("an axis moves only for values that do not fit", () => {
  const steady = new Steady("estimate");
  const axes = [100, 110, 50, 200].map((high) => steady.axis(0, high).join());
  expect(axes).toEqual(["0,115", "0,115", "0,115", "0,230"]);
});

test("a result that was never an estimate keeps nothing", () => {
  const steady = new Steady("");
  steady.order(["A", "B"], String);
  steady.axis(0, 100);
  expect([steady.order(["B", "A"], String), steady.axis(1, 2)]).toEqual([
    ["B", "A"],
    [1, 2],
  ]);
});
