import { expect, test } from "vitest";
import type { MapEdge } from "./graph";
import { layoutOf } from "./layout";
import { DENSE, edgePath, edgeWidth, neighbour, ROOMY } from "./mapVariant";

const edge = (from: string, to: string, count = 1): MapEdge => ({
  from,
  to,
  count,
  errors: 0,
  p99: 0,
});
const edges = [edge("a", "b", 5), edge("a", "c", 9), edge("b", "d")];
const layout = layoutOf(["a", "b", "c", "d"], edges, ROOMY.spacing);

test("arrow keys walk along the busiest call and up and down a column", () => {
  expect(neighbour(layout, edges, "a", "ArrowRight")).toBe("c");
  expect(neighbour(layout, edges, "d", "ArrowLeft")).toBe("b");
  expect(
    [neighbour(layout, edges, "b", "ArrowDown"), neighbour(layout, edges, "b", "ArrowUp")].filter(
      Boolean,
    ),
  ).toEqual(["c"]);
  expect(neighbour(layout, edges, "a", "ArrowLeft")).toBeUndefined();
});

test("an edge leaves to the right, and one that leads back to the left", () => {
  const start = (path: string) => Number(/^M([\d.]+)/.exec(path)?.[1]);
  const a = layout.nodes.get("a")!;
  expect(start(edgePath(layout, edges[0], [], ROOMY))).toBe(a.x + ROOMY.node.width / 2);
  expect(start(edgePath(layout, edge("d", "a"), [], ROOMY))).toBe(
    layout.nodes.get("d")!.x - ROOMY.node.width / 2,
  );
  expect([
    edgeWidth(1, 1000, ROOMY),
    edgeWidth(1000, 1000, ROOMY),
    edgeWidth(1000, 1000, DENSE),
  ]).toEqual([1, 5, 2]);
});
