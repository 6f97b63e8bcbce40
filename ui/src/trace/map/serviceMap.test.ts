import { expect, test } from "vitest";
import { traceFrom } from "../testRows";
import { layoutMap } from "./mapLayout";
import { NOT_RECEIVED, serviceMapOf, type ServiceMap } from "./serviceMap";

test("calls between services are counted, those within one are not", () => {
  const map = serviceMapOf(
    traceFrom([
      [0, 0, 100],
      [1, 0, 50, { name: 1 }],
      [2, 0, 10, { service: 1, flags: 1 }],
      [2, 20, 30, { service: 1 }],
      [0, 60, 5, { flags: 1 << 7 }],
      [1, 60, 5, { service: 2 }],
    ]),
  );
  expect(
    map.nodes.map((one) => [one.service, one.spanCount, one.errorCount, one.waited, one.longest]),
  ).toEqual([
    [0, 2, 0, 60, 0],
    [1, 2, 1, 40, 3],
    [NOT_RECEIVED, 0, 0, 0, -1],
    [2, 1, 0, 0, 5],
  ]);
  expect(map.edges).toEqual([
    { from: 0, to: 1, callCount: 2, errorCount: 1, total: 40, longest: 3 },
    { from: NOT_RECEIVED, to: 2, callCount: 1, errorCount: 0, total: 5, longest: 5 },
  ]);
});

function mapOf(...edges: readonly (readonly [from: number, to: number])[]): ServiceMap {
  const services = [...new Set(edges.flat())];
  return {
    nodes: services.map((service) => ({
      service,
      spanCount: 1,
      errorCount: 0,
      waited: 0,
      longest: 0,
    })),
    edges: edges.map(([from, to], index) => ({
      from,
      to,
      callCount: 1,
      errorCount: 0,
      total: 99 - index,
      longest: 0,
    })),
  };
}

test("callers stand left of whom they call, also where somebody calls back", () => {
  const { places } = layoutMap(mapOf([0, 1], [1, 2], [0, 2], [2, 0]));
  const x = (service: number) => places.get(service)?.x ?? NaN;
  expect(x(0)).toBeLessThan(x(1));
  expect(x(1)).toBeLessThan(x(2));
});

test("services stand in the order of their callers", () => {
  const { places } = layoutMap(mapOf([0, 1], [0, 2], [1, 4], [2, 3]));
  const y = (service: number) => places.get(service)?.y ?? NaN;
  expect(Math.sign(y(1) - y(2))).toBe(Math.sign(y(4) - y(3)));
});

test("no two services share a place", () => {
  const edges = Array.from({ length: 300 }, (_, k): [number, number] => [Math.floor(k / 3), k + 1]);
  const { places } = layoutMap(mapOf(...edges));
  expect(new Set(Array.from(places.values(), ({ x, y }) => `${x} ${y}`)).size).toBe(301);
});
