import type { Page, Request } from "playwright-core";
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test } from "vitest";
import { errorJson, FixtureServer } from "./fixture/server";
import { FixtureStore, tradingStore } from "./fixture/store";
import { DIST, hasChromium, openBrowser, screenshot, type OpenBrowser } from "./support/browser";
import { allowStatus } from "./support/console";
import { goByKeys } from "./support/keys";
import { expectRejection } from "./support/rejections";

/** End-to-end user workflows: pages, queries and shortcuts. */
describe.skipIf(!hasChromium)("flows", () => {
  let server: FixtureServer;
  let browser: OpenBrowser;
  let page: Page;

  beforeAll(async () => {
    server = await FixtureServer.start(tradingStore(Date.now(), 100), DIST);
    browser = await openBrowser();
  });
  beforeEach(async () => {
    page = await browser.blankTab();
  });
  afterAll(async () => {
    await browser?.close();
    await server?.close();
  });

  const query = () => page.getByRole("combobox", { name: "Query" });
  const results = () => page.locator("[data-trace]");

  test("a query is completed, run, and kept in the URL", async () => {
    await page.goto(`${server.url}/traces`);
    await results().first().waitFor();
    await query().click();
    await query().pressSequentially("serv");
    await page.getByRole("option").first().waitFor();
    await page.keyboard.press("Tab");
    expect(await query().inputValue()).toBe("service:");
    await query().pressSequentially("led");
    await page.getByRole("option", { name: "ledger" }).waitFor();
    await page.keyboard.press("Tab");
    await query().pressSequentially("order.sy");
    await page.getByRole("option", { name: "order.symbol" }).waitFor();
    await screenshot(page, "completion-dark");
    await page.keyboard.press("Tab");
    await page.getByRole("option", { name: "VOD.L" }).click();
    await page.keyboard.press("Escape");
    await query().press("Enter");
    await page.waitForURL(/q=service:ledger\+order.symbol/);
    expect(await query().inputValue()).toBe("service:ledger order.symbol=VOD.L");
    await expect.poll(() => results().count()).toBeGreaterThan(3);
  });

  test("a syntax error is shown at its position, and no query is sent", async () => {
    await page.goto(`${server.url}/traces`);
    await results().first().waitFor();
    const before = server.requests.filter((one) => one.endsWith("SearchTraces")).length;
    await query().fill("service:ledger duration:>100");
    await query().press("Enter");
    expect(await page.getByRole("alert").textContent()).toBe(
      "At character 26 (100): duration: 100 (expected: a number with ns, us, ms, s, m or h)",
    );
    expect(await query().getAttribute("aria-invalid")).toBe("true");
    expect(server.requests.filter((one) => one.endsWith("SearchTraces"))).toHaveLength(before);
    await screenshot(page, "query-error-dark");
  });

  test("facets write the query, Back takes it away again", async () => {
    await page.goto(`${server.url}/traces`);
    await page.getByRole("checkbox", { name: /^error/ }).check();
    await expect.poll(() => query().inputValue()).toBe("status:error");
    await expect.poll(() => results().count()).toBeLessThan(30);
    await page.goBack();
    await expect.poll(() => query().inputValue()).toBe("");
  });

  test("the facet, the plot and the group of a query count the same spans", async () => {
    const dense = await FixtureServer.start(
      tradingStore(Date.parse("2026-11-24T09:30:00Z"), 300),
      DIST,
    );
    onTestFinished(() => dense.close());
    // Both ends are inside the data and between two steps.
    const range = "from=2026-11-24T09:07:41.118Z&to=2026-11-24T09:22:41.118Z";
    await page.goto(`${dense.url}/traces?q=service:ledger&view=groups&${range}`);
    const counts = await Promise.all(
      [
        page.getByLabel("Facets").locator("label", { hasText: "ledger" }).locator("small").first(),
        page.getByRole("region", { name: "Plot" }).getByText(/^[\d,]+ spans$/),
        page.locator("[data-group] b"),
      ].map(async (one) => Number((await one.textContent())!.replace(/\D/g, ""))),
    );
    expect(counts[0]).toBeGreaterThan(200);
    expect(counts).toEqual([counts[0], counts[0], counts[0]]);
    expect(await query().getAttribute("placeholder")).toMatch(/^Filter spans, such as/);
  });

  test("the palette finds incidents; a trace opened from one leaves the time range relative", async () => {
    await page.goto(`${server.url}/traces?from=now-1h`);
    await results().first().waitFor();
    await page.keyboard.press("Control+k");
    await page.getByRole("combobox", { name: "Search and commands" }).fill("incidents");
    await page.getByRole("option", { name: /^Incidents/, selected: true }).waitFor();
    await page.getByRole("option", { name: /Posting\/PostExecution.*open incident/ }).click();
    await page.waitForURL(/\/incidents\//);
    await page.getByRole("region", { name: "Log records" }).waitFor();
    await results().first().click();
    await page.waitForURL(/\/trace\//);
    await goByKeys(page, "t");
    await page.waitForURL("**/traces?from=now-1h");
  });

  test("the logs of a span open in a range that includes them", async () => {
    const log = server.store.logs.findLast((one) => one.spanId !== "")!;
    await page.goto(`${server.url}/trace/${log.traceId}?span=${log.spanId}`);
    await page.getByRole("link", { name: "Open in Logs" }).click();
    await page.locator("[data-record]").first().waitFor();
  });

  test("older results come by cursor, the longest first when asked", async () => {
    const large = await FixtureServer.start(tradingStore(Date.now(), 240), DIST);
    onTestFinished(() => large.close());
    await page.goto(`${large.url}/traces`);
    await results().first().waitFor();
    const list = page.getByRole("region", { name: "Traces" });
    await list.evaluate((element) => element.scrollTo(0, 1e6));
    await page.getByRole("button", { name: "Load more" }).click();
    await list.evaluate((element) => element.scrollTo(0, 1e6));
    await page.getByText("240 traces, no more in this range").waitFor();
    await page.getByRole("button", { name: "Longest first" }).click();
    await page.waitForURL(/sort=-duration/);
    const durations = async () =>
      (await results().locator("b").allTextContents())
        .filter((text) => / (µs|ms)$/.test(text))
        .map((text) => parseFloat(text) * (text.endsWith("µs") ? 1e-3 : 1));
    await expect
      .poll(async () => {
        const all = await durations();
        return all.length > 10 && all.every((one, index) => index === 0 || one <= all[index - 1]);
      })
      .toBe(true);
  });

  test("a trace opens by key, its span shows attributes, events, logs, exemplars and metrics", async () => {
    await page.goto(`${server.url}/traces?q=service:ledger%20status:error`);
    await results().first().waitFor();
    await page.keyboard.press("j");
    await page.keyboard.press("Enter");
    await page.waitForURL(/\/trace\/[0-9a-f]{32}\?span=/);
    const panel = page.getByLabel("Span details");
    for (const text of [
      "order.symbol",
      "service.instance.id",
      "PSQLException",
      "posting deferred to outbox",
      "ledger.request.duration",
      "memory.used",
    ]) {
      await panel.getByText(text).first().waitFor();
    }
    await panel
      .locator("dl div", { hasText: "order.symbol" })
      .getByLabel(/Traces with span.order.symbol/)
      .click();
    await page.waitForURL(/\/traces\?q=span.order.symbol/);
    await results().first().waitFor();
  });

  test("the logs of a trace select their spans", async () => {
    await page.goto(`${server.url}/traces?q=status:error`);
    await results().first().click();
    await page.getByRole("tab", { name: /Logs/ }).click();
    await page.getByText("posting deferred to outbox").last().click();
    await page.getByRole("tab", { name: "Waterfall" }).click();
    await expect
      .poll(() => page.getByRole("row", { name: / error,/, selected: true }).count())
      .toBe(1);
  });

  test("the palette opens a pasted traceparent at its span and finds pages by name", async () => {
    const span = server.store.spans.find((one) => one.error)!;
    await page.goto(`${server.url}/`);
    await page.locator("[data-service]").first().waitFor();
    await page.keyboard.press("Control+k");
    await page
      .getByRole("combobox", { name: "Search and commands" })
      .fill(`00-${span.traceId}-${span.spanId}-01`);
    await page.keyboard.press("Enter");
    await page.waitForURL(`**/trace/${span.traceId}?span=${span.spanId}`);
    await page.locator("[role=row][aria-selected=true]").waitFor();
    await page.keyboard.press("Control+k");
    await page.getByRole("combobox", { name: "Search and commands" }).fill("services");
    await screenshot(page, "palette-dark");
    await page.keyboard.press("Enter");
    await page.waitForURL("**/services");
  });

  test("keys go to pages, switch the theme and show the help; a dialog keeps the focus and Escape closes it", async () => {
    await page.goto(`${server.url}/`);
    await page.locator("[data-service]").first().waitFor();
    await goByKeys(page, "l");
    await page.waitForURL("**/logs");
    const theme = () => page.locator("html").getAttribute("data-theme");
    const before = await theme();
    await page.keyboard.press("Shift+D");
    expect(await theme()).not.toBe(before);
    await page.keyboard.press("Shift+D");
    await page.keyboard.press("?");
    const dialog = page.getByRole("dialog", { name: "Help" });
    await dialog.waitFor();
    await screenshot(page, "help-dark");
    await page.keyboard.press("Tab");
    expect(await dialog.evaluate((element) => element.contains(document.activeElement))).toBe(true);
    await page.keyboard.press("Escape");
    expect(await dialog.count()).toBe(0);
  });

  test("pages are preloaded when idle, so navigation waits for no code", async () => {
    const preloading = await openBrowser(undefined, true);
    page = await preloading.blankTab();
    // The last page to load. The browser's resource timing would miss it: its buffer holds 250 entries.
    await Promise.all([
      page.waitForResponse(/\/SettingsPage-.*\.js$/),
      page.goto(`${server.url}/`),
    ]);
    const pages: string[] = [];
    // An editor comes after its page's first frame.
    const note = (request: Request) =>
      void (/Page-[^/]*\.js$/.test(request.url()) && pages.push(request.url()));
    page.on("request", note);
    for (const path of ["/traces", "/logs", "/metrics/explore", "/services"]) {
      await page.locator(`nav a[href^="${path}"]`).first().dispatchEvent("click");
      await page.waitForURL((url) => url.pathname === path);
    }
    page.off("request", note);
    expect(pages).toEqual([]);
  });

  test("the time range is chosen, kept and checked", async () => {
    await page.goto(`${server.url}/traces`);
    await results().first().waitFor();
    await page.keyboard.press(".");
    await page.getByLabel("From").fill("soon");
    await page.getByRole("button", { name: "Apply" }).click();
    expect(await page.getByRole("alert").textContent()).toContain("soon is not a time");
    await page.getByLabel("From").fill("2020-01-01 00:00");
    await page.getByLabel("To", { exact: true }).fill("2020-01-02 00:00");
    await page.getByRole("button", { name: "Apply" }).click();
    await page.getByText("This time range is outside the retention period").waitFor();
    await page.getByRole("button", { name: "Go to latest data" }).click();
    await results().first().waitFor();
  });

  test("a failed search says why, with the request's ID, and the rest of the page works", async () => {
    const path = "/api/heliograph/v1/TraceService/SearchTraces";
    expectRejection(/SearchTraces/);
    server.failures.set(path, {
      status: 400,
      body: errorJson(400, "filter: too deep (expected: at most 32 levels)"),
    });
    await page.goto(`${server.url}/traces`);
    await page.getByText("filter: too deep").waitFor();
    await page.getByText("Request req-7f3a").waitFor();
    await expect.poll(() => page.getByLabel("Facets").getByText("postgres").count()).toBe(1);
    await screenshot(page, "failure-dark");
    server.failures.delete(path);
    await page.getByRole("button", { name: "Retry" }).click();
    await results().first().waitFor();
  });

  test("a missing trace is reported as not found", async () => {
    allowStatus(404);
    await page.goto(`${server.url}/trace/${"0".repeat(31)}1`);
    await page.getByText("Trace not found").waitFor();
    await page.goto(`${server.url}/trace/xyz`);
    await page.getByText("Invalid trace ID").waitFor();
  });
});

describe.skipIf(!hasChromium)("an empty system", () => {
  test("from the first page to the test trace in the waterfall in one click", async () => {
    const server = await FixtureServer.start(new FixtureStore(), DIST);
    onTestFinished(() => server.close());
    const browser = await openBrowser();
    const page = await browser.blankTab();
    const foreign: string[] = [];
    page.on(
      "request",
      (request) => request.url().startsWith(server.url) || foreign.push(request.url()),
    );
    // The log index is behind, until a read waits for it.
    let logs: string | null = null;
    await page.route(`${server.url}/v1/logs`, (route) => {
      logs = route.request().postData();
      return route.fulfill({ json: {} });
    });
    await page.route("**/TraceService/GetSpans", async (route) => {
      if (route.request().headers()["x-heliograph-consistency"] === "strong") {
        await fetch(`${server.url}/v1/logs`, { method: "POST", body: logs });
      }
      await route.continue();
    });
    await page.goto(server.url);
    await page.getByText("Send your first data").waitFor();
    for (const language of ["Python", "Go", "Node.js", ".NET", "Collector", "Java"]) {
      await page.getByRole("tab", { name: language }).click();
      expect(await page.getByLabel("Commands").textContent()).toContain("431");
    }
    await page.getByRole("button", { name: "Show the recipes for profiles" }).click();
    await page.getByRole("tablist", { name: "Profiling agent" }).getByText("Python").click();
    expect(await page.getByLabel("Commands").last().textContent()).toContain("pyroscope.configure");
    await screenshot(page, "send-profiles-dark");
    await page.getByRole("button", { name: "Send test trace" }).click();
    await page.waitForURL(/\/trace\/[0-9a-f]{32}/);
    await expect.poll(() => page.locator("[role=row]").count()).toBe(12);
    await expect.poll(() => page.getByRole("tab", { name: /Logs/ }).textContent()).toBe("Logs 6");
    expect(server.requests.filter((one) => one.startsWith("POST /v1/")).sort()).toEqual([
      "POST /v1/logs",
      "POST /v1/metrics",
      "POST /v1/traces",
    ]);
    await screenshot(page, "test-trace-dark");
    await page.goto(`${server.url}/send`);
    await expect.poll(() => page.getByRole("log").getByText("accepted").count()).toBe(3);
    await screenshot(page, "send-after-dark");
    expect(foreign).toEqual([]);
  });
});
