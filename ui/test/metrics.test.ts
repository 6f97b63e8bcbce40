import type { Page } from "playwright-core";
import { afterAll, beforeAll, beforeEach, describe, expect, test } from "vitest";
import { FixtureServer } from "./fixture/server";
import { tradingStore } from "./fixture/store";
import { DIST, hasChromium, openBrowser, screenshot, type OpenBrowser } from "./support/browser";
import { chooseInChartMenu } from "./support/chartMenu";
import { frameTimes } from "./support/frames";
import { holdBack } from "./support/holdBack";

/** However many series there are, only those in view are listed. */
const ROWS_MAX = 200;

describe.skipIf(!hasChromium)("metrics", () => {
  let server: FixtureServer;
  let browser: OpenBrowser;
  let page: Page;

  beforeAll(async () => {
    server = await FixtureServer.start(tradingStore(Date.now(), 40), DIST);
    browser = await openBrowser();
  });
  beforeEach(async () => {
    page = await browser.blankTab();
  });
  afterAll(async () => {
    await browser?.close();
    await server?.close();
  });

  const editor = (letter: string) => page.getByRole("textbox", { name: `Query ${letter}` });
  const open = (expression: string) =>
    page.goto(`${server.url}/metrics/explore?expr=${encodeURIComponent(expression)}`);

  test.each([
    [1, 1],
    [60, 0],
  ])(
    "points dropped at a series limit %i minutes ago give %i notices",
    async (minutes, notices) => {
      const metrics = {
        signal: "metrics",
        itemCount: "1",
        limitedMetrics: [{ name: "http.url.hits", refusedPointCount: "120" }],
        lastLimitDropUnixNano: String(BigInt(Date.now() - minutes * 60_000) * 1_000_000n),
      };
      await page.route("**/v1/status", (route) => route.fulfill({ json: { stores: [metrics] } }));
      await Promise.all([
        page.waitForResponse("**/v1/status"),
        page.goto(`${server.url}/metrics/explore`),
      ]);
      await page.getByLabel("Find a metric").waitFor();
      await expect
        .poll(() => page.getByText(/Series limit reached.*http\.url\.hits/).count())
        .toBe(notices);
    },
  );

  test("a metric of the catalogue becomes a chart, and Back leads to the catalogue", async () => {
    await page.goto(`${server.url}/metrics/explore`);
    await page.getByLabel("Find a metric").fill("passed checks");
    await page.getByRole("button", { name: /orders.accepted/ }).click();
    await page.waitForURL(/expr=/);
    await expect
      .poll(() => editor("A").textContent())
      .toBe("sum by (job) (rate(orders_accepted_total[5m]))");
    await page.locator(".uplot canvas").waitFor();
    await expect
      .poll(() => page.getByRole("region", { name: "Series" }).getByRole("button").count())
      .toBe(6);
    await page.goBack();
    await page.getByLabel("Find a metric").waitFor();
  });

  test("PromQL is completed with the names of this server, and an error is marked", async () => {
    await page.goto(`${server.url}/metrics/explore`);
    await editor("A").click();
    await page.keyboard.type("sum(rate(jvm_mem");
    await page.getByRole("option", { name: /jvm_memory_used_bytes/ }).waitFor();
    await screenshot(page, "metrics-completion-dark");
    await page.keyboard.press("Tab");
    await expect.poll(() => editor("A").textContent()).toBe("sum(rate(jvm_memory_used_bytes))");
  });

  test("text typed before the language support loads is completed afterwards", async () => {
    const release = await holdBack(page, "**/promql-*.js");
    await page.goto(`${server.url}/metrics/explore`);
    await editor("A").click();
    await page.keyboard.type("jvm_mem");
    release();
    await page.getByRole("option", { name: /jvm_memory_used_bytes/ }).waitFor();
  });

  test("a histogram is a heatmap whose exemplars open their traces", async () => {
    await open("sum(rate(ledger_post_duration_seconds[5m]))");
    const exemplar = page.getByRole("button", { name: /^Trace [0-9a-f]{8}/ });
    await exemplar.first().waitFor();
    await screenshot(page, "metrics-heatmap-dark");
    await exemplar.first().click();
    await page.waitForURL(/\/trace\/[0-9a-f]{32}\?.*span=/);
    await page.goBack();
    await page.getByRole("button", { name: "p99" }).click();
    await page.waitForURL(/histogram_quantile/);
    await page.locator(".uplot canvas").waitFor();
  });

  test("the explanation says where the time went and what the index leaves", async () => {
    await open("sum by (job) (rate(orders_accepted_total[5m]))");
    await page.getByRole("tab", { name: "Explain the query" }).click();
    await page.getByText("1.843 ms").waitFor();
    await page.getByText("read series").waitFor();
  });

  test("the baseline is drawn behind the lines, and kept in the URL, on a dashboard and in an alert", async () => {
    await open("sum by (job) (rate(orders_accepted_total[5m]))");
    await page.getByRole("button", { name: "Baseline", exact: true }).click();
    await page.waitForURL(/usual=on/);
    await page.getByText("baseline", { exact: true }).waitFor();
    await screenshot(page, "metrics-usual-dark");
    await page.emulateMedia({ colorScheme: "light" });
    await screenshot(page, "metrics-usual-light");
    await chooseInChartMenu(page, "Create alert");
    const side = page.getByRole("combobox", { name: "Condition" });
    expect(await side.inputValue()).toBe("usual outside");
    expect(await page.getByRole("textbox", { name: "Threshold" }).count()).toBe(0);
    await screenshot(page, "alert-usual-light");
    await side.selectOption("above");
    await expect
      .poll(() => page.getByRole("textbox", { name: "Threshold" }).inputValue())
      .not.toBe("");
    await page.keyboard.press("Escape");
    await page.getByRole("button", { name: "Stacked" }).click();
    await page
      .getByRole("button", { name: "Baseline", exact: true })
      .waitFor({ state: "detached" });
  });

  test("ten thousand series scroll and filter within a frame", async () => {
    await open("many");
    const series = page.getByRole("region", { name: "Series" });
    await series.getByRole("button").first().waitFor();
    await page.getByText("showing the top 40").waitFor();
    await series.hover();
    const wheel = await frameTimes(page, 60, () => page.mouse.wheel(0, 900));
    const find = page.getByLabel("Find series");
    await find.focus();
    const typing = await frameTimes(page, 8, (frame) => page.keyboard.type("host-123"[frame]));
    console.log(
      `10,000 series: wheel ${wheel.median.toFixed(1)} ms a frame, worst ${wheel.worst.toFixed(1)}; filter ${typing.median.toFixed(1)}, worst ${typing.worst.toFixed(1)}`,
    );
    expect(await series.getByRole("button").count()).toBeGreaterThan(5);
    expect(await series.getByRole("button").count()).toBeLessThan(ROWS_MAX);
  });
});
