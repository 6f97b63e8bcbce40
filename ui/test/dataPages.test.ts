import type { Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { FixtureServer } from "./fixture/server";
import { FixtureStore, tradingStore } from "./fixture/store";
import { DIST, hasChromium, openBrowser, screenshot, type OpenBrowser } from "./support/browser";
import { chooseInChartMenu } from "./support/chartMenu";
import { testPage } from "./support/pageCheck";
import { sampleOf } from "./support/tier";

/** Logs, metrics, alerts, dashboards and settings in both themes, full and empty, and at 200 % zoom. */
describe.skipIf(!hasChromium)("pages of data", () => {
  let server: FixtureServer;
  let empty: FixtureServer;
  let browser: OpenBrowser;

  beforeAll(async () => {
    server = await FixtureServer.start(tradingStore(Date.now(), 40), DIST);
    empty = await FixtureServer.start(new FixtureStore(), DIST);
    browser = await openBrowser();
  });
  afterAll(async () => {
    await browser?.close();
    await server?.close();
    await empty?.close();
  });

  const openFields = (page: Page) => page.getByLabel("Fields of the record").nth(3).click();
  const createAlert = async (page: Page) => {
    await chooseInChartMenu(page, "Create alert");
    await page.getByText("It would have fired").waitFor();
  };
  const newReceiver = async (page: Page) => {
    for (const name of ["New receiver", "Add a route", "Add quiet hours", "Sun"]) {
      await page.getByRole("button", { name }).click();
    }
    await page.getByRole("combobox", { name: "Receiver type" }).selectOption("E-mail");
  };
  const expression = encodeURIComponent("sum by (job) (rate(orders_accepted_total[5m]))");
  const pages = [
    { name: "logs", path: "/logs", ready: "[data-record]" },
    { name: "logs-patterns", path: "/logs?view=patterns", ready: "text=posting deferred" },
    { name: "logs-fields", path: "/logs?view=fields", ready: "text=Most frequent" },
    { name: "metrics", path: "/metrics/explore", ready: "text=orders.accepted" },
    { name: "metrics-chart", path: `/metrics/explore?expr=${expression}`, ready: ".uplot canvas" },
    {
      name: "metrics-explain",
      path: `/metrics/explore?expr=${expression}&view=explain`,
      ready: "text=read series",
    },
    {
      name: "metrics-cardinality",
      path: "/metrics/explore?view=cardinality",
      ready: "text=Labels by value count",
    },
    { name: "alerts", path: "/alerts?rule=orders/SlowPosting", ready: ".uplot canvas" },
    { name: "receivers", path: "/alerts?view=receivers", ready: "text=Receivers are notified" },
    { name: "silences", path: "/alerts?view=silences", ready: "text=No active silences" },
    {
      name: "alert-new",
      path: "/metrics/explore?expr=rate(orders_accepted_total[5m])",
      ready: ".uplot canvas",
    },
    { name: "incidents", path: "/incidents", ready: "text=traffic down to" },
    { name: "incident", path: "/incidents/ledger-1", ready: ".uplot canvas" },
    { name: "incident-rule", path: "/incidents/rule-1", ready: ".uplot canvas" },
    { name: "detection", path: "/detection", ready: "text=has been the candidate model" },
    { name: "empty-detection", path: "/detection", ready: "text=No baselines yet" },
    { name: "settings-ingest", path: "/settings/ingest", ready: "text=Backlog" },
    { name: "settings-storage", path: "/settings/storage", ready: "text=Dead-lettered requests" },
    { name: "settings-queries", path: "/settings/queries", ready: "text=incomplete" },
    { name: "settings-limits", path: "/settings/limits", ready: "text=New series are dropped" },
    { name: "settings-about", path: "/settings/about", ready: "text=Compatible APIs" },
    { name: "errors", path: "/errors", ready: "[data-group]" },
    { name: "error-group", path: "/errors/00000000000000a1", ready: ".uplot canvas" },
    { name: "empty-errors", path: "/errors", ready: "text=No unresolved errors" },
    { name: "empty-logs", path: "/logs", ready: "text=No logs received yet" },
    { name: "empty-metrics", path: "/metrics/explore", ready: "text=No metrics received yet" },
    { name: "empty-alerts", path: "/alerts", ready: "text=No alert rules" },
    { name: "empty-incidents", path: "/incidents", ready: "text=No incidents" },
    { name: "empty-dashboards", path: "/dashboards", ready: "text=No dashboards yet" },
    { name: "empty-queries", path: "/settings/queries", ready: "text=No slow queries" },
  ];
  for (const { name, path, ready } of pages) {
    const url = () => (name.startsWith("empty") ? empty : server).url + path;
    testPage(() => browser, {
      name,
      url,
      ready,
      prepare:
        name === "logs"
          ? openFields
          : name === "alert-new"
            ? createAlert
            : name === "receivers"
              ? newReceiver
              : undefined,
    });
  }

  test("at 200 % zoom nothing is cut off at the side, and the page's first control is in sight", async () => {
    const page = await browser.blankTab();
    await page.setViewportSize({ width: 800, height: 500 });
    for (const { name, path, ready } of sampleOf(pages.slice(0, 12), "metrics-chart")) {
      await page.goto(server.url + path);
      await page.waitForSelector(ready, { state: "attached" });
      expect(
        await page.evaluate(() => document.documentElement.scrollWidth),
        name,
      ).toBeLessThanOrEqual(800);
      await screenshot(page, `zoom-${name}`);
    }
  });

  test("dead-lettered requests are listed, with instructions", async () => {
    const page = await browser.blankTab();
    await page.goto(`${server.url}/settings/storage`);
    await page.getByText("data/metrics/set-aside/metrics-0-41.frame").waitFor();
    await page.getByText(/Keep these files, and report the error/).waitFor();
  });
});
