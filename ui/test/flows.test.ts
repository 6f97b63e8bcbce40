import type { Page, Request } from "playwright-core";
import { afterAll, beforeAll, beforeEach, describe, test } from "vitest";
import { failedPosting, order, rangeUntil, type Orders } from "./data/orders";
import { nanosOf } from "./data/otlp";
import { trading, TRADING_RULES } from "./data/trading";
import { openBrowser, screenshot, type OpenBrowser } from "./support/browser";
import { settle } from "./support/busy";
import { allowStatus } from "./support/console";
import { expect, expectSome } from "./support/expect";
import { goByKeys } from "./support/keys";
import { expectRejection } from "./support/rejections";
import { hasTenants, Tenant } from "./support/tenant";
import { failRequests, recordRequests } from "./support/tenantStubs";
import { sendJson } from "./support/shop";

/** End-to-end user workflows: pages, queries and shortcuts. */
describe.skipIf(!hasTenants)("flows", () => {
  const tenant = new Tenant();
  const endMillis = Date.now();
  let telemetry: Orders;
  let browser: OpenBrowser;
  let page: Page;

  beforeAll(async () => {
    telemetry = trading(240, { endMillis });
    await tenant.send(telemetry);
    await tenant.put("rule-file", "orders", TRADING_RULES);
    await tenant.awaitIncidents(1);
    browser = await openBrowser();
  });
  beforeEach(async () => {
    page = await tenant.tabOf(browser);
  });
  afterAll(() => Promise.all([browser?.close(), tenant.deleteRules()]));

  const query = () => page.getByRole("combobox", { name: "Query" });
  const results = () => page.locator("[data-trace]");

  test("a query is completed, run, and kept in the URL", async () => {
    await page.goto(`${tenant.url}/traces`);
    await expectSome(results());
    await query().click();
    await query().pressSequentially("serv");
    await expectSome(page.getByRole("option"));
    await page.keyboard.press("Tab");
    await expect(query()).toHaveValue("service:");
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
    await expect(query()).toHaveValue("service:ledger order.symbol=VOD.L");
    await expect.poll(() => results().count()).toBeGreaterThan(3);
  });

  test("a syntax error is shown at its position, and no query is sent", async () => {
    await page.goto(`${tenant.url}/traces`);
    await expectSome(results());
    const requests = recordRequests(page);
    await query().fill("service:ledger duration:>100");
    await query().press("Enter");
    await expect(page.getByRole("alert")).toHaveText(
      "At character 26 (100): duration: 100 (expected: a number with ns, us, ms, s, m or h)",
    );
    await expect(query()).toHaveAttribute("aria-invalid", "true");
    expect(requests.filter((one) => one.endsWith("SearchTraces"))).toEqual([]);
    await screenshot(page, "query-error-dark");
  });

  test("facets write the query, Back takes it away again", async () => {
    await page.goto(`${tenant.url}/traces`);
    await page.getByRole("checkbox", { name: /^error/ }).check();
    await expect(query()).toHaveValue("status:error");
    await expect.poll(() => results().count()).toBeLessThan(30);
    await page.goBack();
    await expect(query()).toHaveValue("");
  });

  test("the facet, the plot and the group of a query count the same spans", async () => {
    // Both ends are inside the data and between two steps.
    const range = rangeUntil(endMillis - 438_882);
    await page.goto(`${tenant.url}/traces?q=service:ledger&view=groups&${range}`);
    await settle(page);
    const counts = await Promise.all(
      [
        page.getByLabel("Facets").locator("label", { hasText: "ledger" }).locator("small").nth(0),
        page.getByRole("region", { name: "Plot" }).getByText(/^[\d,]+ spans$/),
        page.locator("[data-group] b"),
      ].map(async (one) => Number((await one.textContent())!.replace(/\D/g, ""))),
    );
    expect(counts[0]).toBeGreaterThan(200);
    expect(counts).toEqual([counts[0], counts[0], counts[0]]);
    await expect(query()).toHaveAttribute("placeholder", /^Filter spans, such as/);
  });

  test("the palette finds incidents; a trace opened from one leaves the time range relative", async () => {
    // The page of an incident lists the traces since its start.
    await tenant.send(order(1, nanosOf(Date.now()), { fails: true }));
    await page.goto(`${tenant.url}/traces?from=now-1h`);
    await expectSome(results());
    await page.keyboard.press("Control+k");
    await page.getByRole("combobox", { name: "Search and commands" }).fill("incidents");
    await page.getByRole("option", { name: /^Incidents/, selected: true }).waitFor();
    await page.getByRole("option", { name: /SlowPosting.*open incident/ }).click();
    await page.waitForURL(/\/incidents\//);
    await page.getByRole("region", { name: "Log records" }).waitFor();
    await results().nth(0).click();
    await page.waitForURL(/\/trace\//);
    await goByKeys(page, "t");
    await page.waitForURL("**/traces?from=now-1h");
  });

  test("the logs of a span open in a range that includes them", async () => {
    const log = telemetry.logs.at(-1)!;
    await page.goto(`${tenant.url}/trace/${log.traceId}?span=${log.spanId}`);
    await page.getByRole("link", { name: "Open in Logs" }).click();
    await expectSome(page.locator("[data-record]"));
  });

  test("older results come by cursor, the longest first when asked", async () => {
    await page.goto(`${tenant.url}/traces?${rangeUntil(endMillis)}`);
    await expectSome(results());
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
    // Another test sends an order after the last point of the metrics.
    await page.goto(
      `${tenant.url}/traces?q=service:ledger%20status:error&${rangeUntil(endMillis)}`,
    );
    await expectSome(results());
    await page.keyboard.press("j");
    await page.keyboard.press("Enter");
    await page.waitForURL(/\/trace\/[0-9a-f]{32}\?.*span=/);
    const panel = page.getByLabel("Span details");
    for (const text of [
      "order.symbol",
      "service.instance.id",
      "PSQLException",
      "posting deferred to outbox",
      "ledger.post.duration",
      "memory.used",
    ]) {
      await expectSome(panel.getByText(text));
    }
    await panel
      .locator("dl div", { hasText: "order.symbol" })
      .getByLabel(/Traces with span.order.symbol/)
      .click();
    await page.waitForURL(/\/traces\?.*q=span.order.symbol/);
    await expectSome(results());
  });

  test("the logs of a trace select their spans", async () => {
    await page.goto(`${tenant.url}/traces?q=status:error`);
    await results().nth(0).click();
    await page.getByRole("tab", { name: /Logs/ }).click();
    await page.getByText("posting deferred to outbox").last().click();
    await page.getByRole("tab", { name: "Waterfall" }).click();
    await expect(page.getByRole("row", { name: / error,/, selected: true })).toHaveCount(1);
  });

  test("the palette opens a pasted traceparent at its span and finds pages by name", async () => {
    const span = failedPosting(telemetry);
    await page.goto(`${tenant.url}/`);
    await expectSome(page.locator("[data-service]"));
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
    await page.goto(`${tenant.url}/`);
    await expectSome(page.locator("[data-service]"));
    await goByKeys(page, "l");
    await page.waitForURL("**/logs");
    const theme = () => page.locator("html").getAttribute("data-theme");
    await settle(page);
    const before = await theme();
    await page.keyboard.press("Shift+D");
    await expect.poll(theme).not.toBe(before);
    await page.keyboard.press("Shift+D");
    await page.keyboard.press("?");
    const dialog = page.getByRole("dialog", { name: "Help" });
    await dialog.waitFor();
    await screenshot(page, "help-dark");
    await page.keyboard.press("Tab");
    await expect
      .poll(() => dialog.evaluate((element) => element.contains(document.activeElement)))
      .toBe(true);
    await page.keyboard.press("Escape");
    await expect(dialog).toHaveCount(0);
  });

  test("pages are preloaded when idle, so navigation waits for no code", async () => {
    const preloading = await openBrowser(undefined, true);
    page = await tenant.tabOf(preloading);
    // The last page to load. The browser's resource timing would miss it: its buffer holds 250 entries.
    await Promise.all([
      page.waitForResponse(/\/SettingsPage-.*\.js$/),
      page.goto(`${tenant.url}/`),
    ]);
    const pages: string[] = [];
    // An editor comes after its page's first frame.
    const note = (request: Request) =>
      void (/Page-[^/]*\.js$/.test(request.url()) && pages.push(request.url()));
    page.on("request", note);
    for (const path of ["/traces", "/logs", "/metrics/explore", "/services"]) {
      await page.locator(`nav a[href^="${path}"]`).nth(0).dispatchEvent("click");
      await page.waitForURL((url) => url.pathname === path);
    }
    page.off("request", note);
    expect(pages).toEqual([]);
  });

  test("the time range is chosen, kept and checked", async () => {
    await page.goto(`${tenant.url}/traces`);
    await expectSome(results());
    await page.keyboard.press(".");
    await page.getByLabel("From").fill("soon");
    await page.getByRole("button", { name: "Apply" }).click();
    await expect(page.getByRole("alert")).toContainText("soon is not a time");
    await page.getByLabel("From").fill("2020-01-01 00:00");
    await page.getByLabel("To", { exact: true }).fill("2020-01-02 00:00");
    await page.getByRole("button", { name: "Apply" }).click();
    await page.getByText("This time range is outside the retention period").waitFor();
    await page.getByRole("button", { name: "Go to latest data" }).click();
    await expectSome(results());
  });

  test("a failed search says why, with the request's ID, and the rest of the page works", async () => {
    expectRejection(/SearchTraces/);
    const recover = await failRequests(
      page,
      "**/SearchTraces",
      400,
      "filter: too deep (expected: at most 32 levels)",
    );
    await page.goto(`${tenant.url}/traces`);
    await page.getByText("filter: too deep").waitFor();
    await page.getByText("Request req-7f3a").waitFor();
    await expect(page.getByLabel("Facets").getByText("risk-check")).toHaveCount(1);
    await screenshot(page, "failure-dark");
    await recover();
    await page.getByRole("button", { name: "Retry" }).click();
    await expectSome(results());
  });

  test("a missing trace is reported as not found", async () => {
    allowStatus(404);
    await page.goto(`${tenant.url}/trace/${"0".repeat(31)}1`);
    await page.getByText("Trace not found").waitFor();
    await page.goto(`${tenant.url}/trace/xyz`);
    await page.getByText("Invalid trace ID").waitFor();
  });
});

describe.skipIf(!hasTenants)("an empty system", () => {
  test("from the first page to the test trace in the waterfall in one click", async () => {
    const tenant = new Tenant();
    const browser = await openBrowser();
    const page = await tenant.tabOf(browser);
    const requests = recordRequests(page);
    const foreign: string[] = [];
    page.on(
      "request",
      (request) => request.url().startsWith(tenant.url) || foreign.push(request.url()),
    );
    // The log index is behind, until a read waits for it.
    let logs = {};
    await page.route(`${tenant.url}/v1/logs`, (route) => {
      logs = route.request().postDataJSON();
      return route.fulfill({ json: {} });
    });
    await page.route("**/TraceService/GetSpans", async (route) => {
      if (route.request().headers()["x-heliograph-consistency"] === "strong") {
        await sendJson(`${tenant.url}/v1/logs`, tenant.name, logs);
      }
      await route.continue();
    });
    await page.goto(tenant.url);
    await page.getByText("Send your first data").waitFor();
    const status = await tenant.call("AdminService/GetStatus", {});
    const ports = [status.otlpGrpcAddress, status.otlpHttpAddress, status.queryAddress].map((one) =>
      one!.split(":").at(-1),
    );
    for (const language of ["Python", "Go", "Node.js", ".NET", "Collector", "Java"]) {
      await page.getByRole("tab", { name: language }).click();
      await expect(page.getByLabel("Commands")).toContainText(RegExp(`:(${ports.join("|")})`));
    }
    await page.getByRole("button", { name: "Show the recipes for profiles" }).click();
    await page.getByRole("tablist", { name: "Profiling agent" }).getByText("Python").click();
    await expect(page.getByLabel("Commands").last()).toContainText("pyroscope.configure");
    await screenshot(page, "send-profiles-dark");
    await page.getByRole("button", { name: "Send test trace" }).click();
    await page.waitForURL(/\/trace\/[0-9a-f]{32}/);
    await expect(page.locator("[role=row]")).toHaveCount(12);
    await expect(page.getByRole("tab", { name: /Logs/ })).toHaveText("Logs 6");
    expect(requests.filter((one) => one.startsWith("/v1/")).sort()).toEqual([
      "/v1/logs",
      "/v1/metrics",
      "/v1/traces",
    ]);
    await screenshot(page, "test-trace-dark");
    await page.goto(`${tenant.url}/send`);
    await expect(page.getByRole("log").getByText("accepted")).toHaveCount(3);
    await screenshot(page, "send-after-dark");
    expect(foreign).toEqual([]);
  });
});
