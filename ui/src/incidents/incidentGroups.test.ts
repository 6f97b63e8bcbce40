import { expect, test } from "vitest";
import type { Incident } from "../api/incidents";
import { groupsOf } from "./incidentGroups";

const incident = (id: string, start: bigint, fields: object = {}) =>
  ({ id, start, state: "ongoing", closed: 0n, services: [], ...fields }) as unknown as Incident;

const all = [
  incident("old", 1n, { services: ["ledger", "router"] }),
  incident("recovered", 9n, { state: "recovered" }),
  incident("rule", 5n, { services: ["postgres"] }),
  incident("closing", 2n, { state: "resolved", closed: 4n, services: ["router"] }),
  incident("closing", 2n),
  incident("old", 1n, { services: ["ledger", "router"] }),
];
const ids = (service?: string) =>
  groupsOf(all, service).map(({ title, incidents }) => [title, ...incidents.map((one) => one.id)]);

test("each incident is listed once: the open ones as the server ranks them, then the resolved", () => {
  expect(ids()).toEqual([
    ["Open", "old", "recovered", "rule"],
    ["Resolved", "closing"],
  ]);
});

test("a service has the incidents that name it", () => {
  expect(ids("router")).toEqual([
    ["Open", "old"],
    ["Resolved", "closing"],
  ]);
  expect(ids("postgres")).toEqual([["Open", "rule"]]);
});
