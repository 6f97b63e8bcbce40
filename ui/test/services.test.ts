import type { Page } from "playwright-core";
import { afterAll, beforeAll, beforeEach, describe, expect, test } from "vitest";
import { orderTrace, text } from "./fixture/orders";
import { FixtureServer } from "./fixture/server";
import { FixtureStore } from "./fixture/store";
import { DIST, hasChromium, openBrowser, settle, type OpenBrowser } from "./support/browser";

/** A server in its first minutes: 18 orders in production, of which 6 fail, and 9 in staging. */
function youngStore(nowMillis: number): FixtureStore {
  const store = new FixtureStore();
  for (let k = 0; k < 27; k++) {
    const environment =
      k < 18
        ? text("deployment.environment.name", "production")
        : text("deployment.environment", "staging");
    const { spans } = orderTrace(k, BigInt(nowMillis - 5_000 * (k + 1)) * 1_000_000n, k < 6);
    store.addSpans(spans.map((span) => ({ ...span, resource: [...span.resource, environment] })));
  }
  // The fixture has alert rules only if it has metrics.
  store.pointCount = 1;
  return store;
}

describe.skipIf(!hasChromium)("services and environments", () => {
  let server: FixtureServer;
  let browser: OpenBrowser;
  let page: Page;

  beforeAll(async () => {
    server = await FixtureServer.start(youngStore(Date.now()), DIST);
    browser = await openBrowser();
  });
  beforeEach(async () => {
    page = await browser.blankTab();
  });
  afterAll(async () => {
    await browser?.close();
    await server?.close();
  });

  const goTo = (name: string) =>
    page.getByRole("navigation", { name: "Pages" }).getByRole("link", { name }).click();

  test("table, node and service page agree, and report no change without a baseline", async () => {
    await page.goto(`${server.url}/services?svc=ledger`);
    // It has no baseline, but an open incident.
    const row = page.getByRole("region", { name: "Abnormal" }).locator("[data-service=ledger]");
    const [rate, change, errors, , p99] = await row
      .waitFor()
      .then(() => row.locator(".number").allTextContents());
    expect([rate, change, errors]).toEqual(["0.03/s", "", "22.2 %"]);
    await page.getByRole("region", { name: "Unknown" }).getByText("fix-gateway").waitFor();
    expect(await page.locator("[data-node=ledger]").textContent()).toBe(
      `ledger${rate}${errors} errorsp99 ${p99}`,
    );
    await row.getByRole("button").click();
    for (const [chart, figure] of Object.entries({ Rate: rate, Errors: errors, Duration: p99 })) {
      await page.getByRole("heading", { name: chart }).getByText(figure).last().waitFor();
    }
    await goTo("Home");
    await page.getByRole("link", { name: "Compare with the baseline" }).click();
    await page.getByRole("group", { name: "Operations that changed" }).waitFor();
    expect(await page.getByText("more errors").count()).toBe(0);
  });

  test("the service page shows its version, incidents and firing alerts", async () => {
    await page.goto(`${server.url}/services/ledger`);
    await page.getByTitle("Current version").getByText("4.2.1").waitFor();
    const alerts = page.getByRole("region", { name: "Incidents and alerts" });
    await alerts.getByText("Posting/PostExecution").waitFor();
    await settle(page);
    expect(await alerts.getByText("SlowPosting").count()).toBe(1);
    expect(await alerts.getByText("risk-check").count()).toBe(0);

    await alerts.getByRole("link", { name: "SlowPosting" }).click();
    await page.waitForURL(/incidents\/rule-1/);
  });

  test("the map has a legend, shows an open incident, and a queue leads to its traces", async () => {
    await page.goto(`${server.url}/map`);
    await page.getByRole("list", { name: "Legend" }).waitFor();
    await page.locator("[data-node=ledger][data-state=failing]").waitFor();
    await page.locator('[data-node="messaging kafka"]').click();
    await page.waitForURL(/dependencies\/queue\?name=kafka/);
    await page.getByRole("main").getByRole("link", { name: "Traces" }).click();
    await page.waitForURL(/traces\?.*kafka/);
    await page.locator("[data-trace]").first().waitFor();
  });
});
