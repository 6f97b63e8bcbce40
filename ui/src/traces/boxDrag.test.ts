import { expect, test } from "vitest";
import { cursorOf, dragged, gripAt } from "./boxDrag";

const box = { x0: 100, y0: 50, x1: 200, y1: 90 };

test.each([
  [100, 50, "nwse-resize"],
  [200, 50, "nesw-resize"],
  [100, 70, "ew-resize"],
  [150, 90, "ns-resize"],
  [150, 70, "move"],
  [20, 70, "crosshair"],
  [150, 120, "crosshair"],
])("at %d, %d the cursor says %s", (x, y, cursor) =>
  expect(cursorOf(gripAt(box, x, y, true))).toBe(cursor),
);

test("a stretch of time has no upper and no lower side", () =>
  expect(cursorOf(gripAt(box, 150, 50, false))).toBe("move"));

test("a side follows the pointer alone, the whole keeps its size", () => {
  expect(dragged(box, gripAt(box, 200, 70, true)!, 10, 10)).toEqual({ ...box, x1: 210 });
  expect(dragged(box, gripAt(box, 150, 70, true)!, 10, 5)).toEqual({
    x0: 110,
    y0: 55,
    x1: 210,
    y1: 95,
  });
});
