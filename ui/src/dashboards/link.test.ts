import { expect, test } from "vitest";
import { dashboardIn, hashOf } from "./link";
import type { Dashboard } from "./model";

const dashboard: Dashboard = {
  version: 1,
  title: "Ελλάδα <b>",
  variables: [],
  panels: Array.from({ length: 20 }, (_, k) => ({
    title: `p${k}`,
    at: [0, k * 8, 12, 8] as const,
    show: "lines" as const,
    queries: [{ language: "promql" as const, text: `sum(rate(orders_total{n="${k}"}[5m]))` }],
  })),
};

test("a link carries the whole dashboard and stays short", async () => {
  const hash = await hashOf(dashboard);
  expect(hash).toMatch(/^d=[\w-]+$/);
  expect(hash.length).toBeLessThan(JSON.stringify(dashboard).length / 3);
  expect(await dashboardIn(hash)).toEqual(dashboard);
});

test.each(["", "top", "d=", "d=!!!", "d=AAAA"])("%j carries none", async (hash) =>
  expect(await dashboardIn(hash)).toBeUndefined(),
);
