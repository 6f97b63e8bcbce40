import { expect, test } from "vitest";
import type { Incident } from "../api/incidents";
import type { Health } from "../api/states";
import { bandLayout, beside } from "./bandLayout";
import type { MapNode, ServiceGraph } from "./graph";
import { condensed, groupNames } from "./mapGroups";
import { CONDENSED } from "./mapVariant";
import { nearest, pathsOf, withCauses } from "./mapViews";

/** Calls such as `a>b b>db`. A name that ends with `db` is a database. */
function graphOf(calls: string, failing: readonly string[] = []): ServiceGraph {
  const pairs = calls.split(" ").map((call) => call.split(">"));
  const nodeOf = (id: string): MapNode => ({
    id,
    name: id,
    type: id.endsWith("db") ? "database" : "service",
    count: 1,
    errors: 0,
    p99: 1,
    health: {
      state: failing.includes(id) ? "failing" : "normal",
      incidentIds: [],
    } as unknown as Health,
  });
  return {
    nodes: new Map(pairs.flat().map((id) => [id, nodeOf(id)])),
    edges: pairs.map(([from, to]) => ({
      from,
      to,
      count: 10,
      errors: 1,
      p99: 5,
      isFailing: failing.includes(to),
    })),
  };
}

const idsOf = ({ nodes }: ServiceGraph) => [...nodes.keys()].sort().join(" ");
const SHOP = graphOf("a-1>b-1 a-2>b-2 a-1>a-2 b-1>b-3 a-1>adb a-1>db b-1>db", ["b-2"]);
const NAMES = groupNames(SHOP, { namespaces: [], teams: [] });

test("a namespace precedes a team and a first word, and a database follows its users", () => {
  const names = groupNames(SHOP, {
    namespaces: [
      { name: "x", services: ["a-1"] },
      { name: "y", services: ["b-1"] },
    ],
    teams: [{ name: "desk", services: ["a-1", "a-2"] }],
  });
  expect(Object.fromEntries(names)).toMatchObject({
    "a-1": "x",
    "a-2": "desk",
    "b-2": "b",
    adb: "x",
    db: "Shared databases",
  });
});

test("abnormal groups come first, and their calls are added without a percentile", () => {
  const { bands, edges } = condensed(SHOP, NAMES, [], []);
  expect(bands?.map(({ ids }) => ids)).toEqual([["group b", "group a", "db"]]);
  expect(edges[0]).toEqual({
    from: "group a",
    to: "group b",
    count: 20,
    errors: 2,
    p99: 0,
    isFailing: true,
  });
});

test.each([100, 450, 1400])(
  "at %i pixels, each node has one place, which the keyboard reaches",
  (width) => {
    const pinned = [{ title: "Cause", ids: ["b-2", "b-2", "absent"] }];
    const { nodes, edges, bands = [] } = condensed(SHOP, NAMES, pinned, ["a", "a", "absent"]);
    const layout = bandLayout(bands, edges, CONDENSED.spacing, width);
    const reached = [];
    for (let at: string | undefined = "b-2"; at; at = beside(layout, at, 1)) {
      reached.push(...(nodes.get(at)?.members?.map(({ id }) => id) ?? [at]));
    }
    expect(reached.sort().join(" ")).toBe(idsOf(SHOP));
    expect(new Set([...layout.nodes.values()].map(({ x, y }) => `${x} ${y}`)).size).toBe(
      nodes.size,
    );
  },
);

test("a team's map follows abnormal callees to their end", () => {
  const graph = graphOf("far>web web>own own>a a>b b>db b>fine other>db", [
    "a",
    "b",
    "db",
    "other",
  ]);
  expect(idsOf(withCauses(graph, ["own"]))).toBe("a b db own web");
});

test("an incident's paths pass a service without a finding", () => {
  const incident = {
    services: ["web"],
    origin: { kind: "dependency", name: "db" },
  } as unknown as Incident;
  expect(idsOf(pathsOf(graphOf("web>quiet quiet>db web>fine other>db"), incident))).toBe(
    "db quiet web",
  );
});

test("a shortened neighbourhood keeps the failing calls", () => {
  expect(idsOf(nearest(graphOf("a>own b>own own>c own>d", ["d"]), "own", 1))).toBe("a d own");
});
