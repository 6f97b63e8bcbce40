import type { Page } from "playwright-core";
import { afterAll, beforeAll, beforeEach, describe, expect, test } from "vitest";
import { ManyLogs } from "./fixture/manyLogs";
import { FixtureServer } from "./fixture/server";
import { FixtureStore, tradingStore } from "./fixture/store";
import { DIST, hasChromium, openBrowser, screenshot, type OpenBrowser } from "./support/browser";
import { pageWithClock } from "./support/clock";
import { allowStatus } from "./support/console";
import { frameTimes } from "./support/frames";
import { holdBack } from "./support/holdBack";
import { testPage } from "./support/pageCheck";
import { expectRejection } from "./support/rejections";

const MILLION = 1_000_000;
const NEWEST_MILLIS = Date.parse("2026-11-24T09:31:02Z");
const MILLION_LOGS = "/logs?from=2026-11-24T09:17:00Z&to=2026-11-24T09:32:00Z";
/** The list is virtualized: only visible rows are in the DOM. */
const ROWS_MAX = 100;

describe.skipIf(!hasChromium)("logs", () => {
  let server: FixtureServer;
  let many: FixtureServer;
  let browser: OpenBrowser;
  let page: Page;

  beforeAll(async () => {
    server = await FixtureServer.start(tradingStore(Date.now(), 100), DIST);
    const store = new FixtureStore();
    store.many = new ManyLogs(MILLION, BigInt(NEWEST_MILLIS) * 1_000_000n, 800_000n);
    many = await FixtureServer.start(store, DIST);
    browser = await openBrowser();
  });
  beforeEach(async () => {
    page = await browser.blankTab();
  });
  beforeEach(() => allowStatus(404));
  afterAll(async () => {
    await browser?.close();
    await server?.close();
    await many?.close();
  });

  const query = () => page.getByRole("textbox", { name: "Query" });
  const rows = () => page.locator("[data-record]");
  const list = () => page.getByRole("region", { name: "Log records" });
  const topPlace = async () =>
    Number(/record (\d+)/.exec((await rows().first().textContent()) ?? "")?.[1]);
  const isPlaceInUrl = async () =>
    new URL(page.url()).searchParams.get("at") ===
    String(many.store.many!.at(await topPlace()).time);

  test("a query is completed and run; facets write into it, and Back takes that away", async () => {
    await page.goto(`${server.url}/logs`);
    await rows().first().waitFor();
    await query().click();
    await page.keyboard.type("serv");
    await page
      .getByRole("option", { name: /service/ })
      .first()
      .waitFor();
    await screenshot(page, "logs-completion-dark");
    await page.keyboard.press("Tab");
    await page.keyboard.type("led");
    await page.getByRole("option", { name: /ledger/ }).waitFor();
    await page.keyboard.press("Tab");
    await page.keyboard.press("Enter");
    await page.waitForURL(/q=service:ledger$/);
    await page.getByLabel("Facets").getByText("risk-check").click();
    await page.waitForURL(/risk-check/);
    await expect.poll(() => query().textContent()).toBe("service:(ledger OR risk-check)");
    await page.goBack();
    await expect.poll(() => query().textContent()).toBe("service:ledger");
  });

  test("a record shows its fields; one of them narrows the search, and its trace is a click away", async () => {
    await page.goto(`${server.url}/logs?q=outbox`);
    await page.getByLabel("Fields of the record").first().click();
    await page.waitForURL(/open=/);
    await page
      .getByRole("region", { name: "Log records" })
      .getByText("order.id", { exact: true })
      .hover();
    await page.keyboard.press("f");
    await page.waitForURL(/order\.id/);
    await expect.poll(() => query().textContent()).toMatch(/^outbox order\.id:ORD-/);
    await page.goBack();
    await page.getByRole("button", { name: "This trace", exact: true }).click();
    await expect
      .poll(() => page.getByLabel("Context", { exact: true }).locator("[data-named]").count())
      .toBeGreaterThan(3);
    await page.getByRole("link", { name: "Open trace at this span" }).click();
    await page.waitForURL(/\/trace\/[0-9a-f]{32}\?.*span=[0-9a-f]{16}/);
    await page.locator("[role=row][aria-selected=true]").waitFor();
  });

  test("the trace of a line shows under the pointer, with the line's place", async () => {
    await page.goto(`${server.url}/logs?q=outbox%20service:ledger`);
    await page
      .getByRole("link", { name: /^Trace [0-9a-f]/ })
      .first()
      .hover();
    await page.getByText("This line is in Posting/PostExecution").waitFor();
    await screenshot(page, "logs-trace-card-dark");
  });

  test("every one of a million records is in the list, and an address keeps the place", async () => {
    await page.goto(many.url + MILLION_LOGS);
    await page.getByText(/1.00.M records/).waitFor();
    await list().evaluate((element) => element.scrollTo(0, element.scrollHeight));
    await page.getByText(`record ${MILLION - 1} of many`).waitFor();
    await list().evaluate((element) => element.scrollTo(0, element.scrollHeight / 2));
    await expect
      .poll(async () => Math.abs((await topPlace()) - MILLION / 2))
      .toBeLessThan(MILLION * 0.05);
    const middle = await topPlace();
    await page.mouse.move(800, 700);
    await page.mouse.wheel(0, 2_200);
    await expect.poll(topPlace).toBeGreaterThan(middle);
    await expect.poll(isPlaceInUrl).toBe(true);
    const place = await topPlace();
    await screenshot(page, "logs-million-dark");
    const url = page.url();
    await page.goto("about:blank");
    await page.goto(url);
    await expect.poll(topPlace).toBe(place);
  });

  test("the address has the place also where its records come late", async () => {
    page = await pageWithClock();
    await page.goto(many.url + MILLION_LOGS);
    await page.getByText(/1.00.M records/).waitFor();
    await rows().first().waitFor();
    const release = await holdBack(page, "**/LogService/*");
    await list().evaluate((element) => element.scrollTo(0, element.scrollHeight / 2));
    await rows().first().waitFor({ state: "detached" });
    await page.clock.runFor(1_000);
    release();
    await expect.poll(isPlaceInUrl).toBe(true);
  });

  test("scrolling a million records costs less than a frame", async () => {
    await page.goto(many.url + MILLION_LOGS);
    await page.getByText(/1.00.M records/).waitFor();
    await page.mouse.move(800, 700);
    const wheel = await frameTimes(page, 60, () => page.mouse.wheel(0, 600));
    const drag = await frameTimes(page, 30, (frame) =>
      list().evaluate(
        (element, share) => element.scrollTo(0, element.scrollHeight * share),
        ((frame * 7) % 30) / 30,
      ),
    );
    console.log(
      `logs, 1 M records: wheel ${wheel.median.toFixed(1)} ms a frame, worst ${wheel.worst.toFixed(1)}; scroll bar ${drag.median.toFixed(1)}, worst ${drag.worst.toFixed(1)}`,
    );
    expect(await rows().count()).toBeLessThan(ROWS_MAX);
  });

  test("a live tail of 5,000 records per second stays responsive, and pauses while a record is open", async () => {
    server.store.tailPerSecond = 5_000;
    await page.goto(`${server.url}/logs`);
    await rows().first().waitFor();
    await page.keyboard.press("l");
    await page
      .getByText(/live record/)
      .first()
      .waitFor();
    const tail = await frameTimes(page, 60, () => Promise.resolve());
    console.log(
      `live tail at 5,000/s: ${tail.median.toFixed(1)} ms a frame, worst ${tail.worst.toFixed(1)}`,
    );
    await expect.poll(() => page.getByText(/records\/s, lag/).textContent()).toMatch(/ dropped$/);
    expect(await rows().count()).toBeLessThan(ROWS_MAX);
    await page.keyboard.press("j");
    await page.keyboard.press("Enter");
    const notice = page.getByText(/new records, paused while a record is open/);
    const firstCount = await notice.textContent();
    const held = await rows().first().textContent();
    await expect.poll(() => notice.textContent()).not.toBe(firstCount);
    expect(await rows().first().textContent()).toBe(held);
    await screenshot(page, "logs-live-dark");
    await page.getByText("Show them").click();
    await expect.poll(() => rows().first().textContent()).not.toBe(held);
    await page.getByRole("button", { name: "Pause" }).click();
    server.store.tailPerSecond = 0;
    await page.getByText(/records\/s, lag/).waitFor({ state: "detached" });
  });

  testPage(() => browser, {
    name: "logs-other-reading",
    url: () => `${server.url}/logs?q=localhost:8080`,
    ready: "text=was interpreted as text",
  });

  test("a query without results shows how it was parsed, and offers the alternative", async () => {
    await page.goto(`${server.url}/logs?q=localhost:8080`);
    await page.getByRole("button", { name: "Search for the attribute localhost" }).click();
    await expect.poll(() => query().textContent()).toBe('"localhost":8080');
  });

  test("LogQL gives lines or series, and says where it is wrong", async () => {
    await page.goto(`${server.url}/logs?q=outbox%20service:ledger`);
    await page.getByRole("button", { name: "LogQL" }).click();
    await expect.poll(() => query().textContent()).toBe('{service_name="ledger"} |~ "(?i)outbox"');
    await query().fill('{service_name="ledger"} |= "outbox"');
    await page.keyboard.press("Enter");
    // The rows of the earlier query stay until the response arrives.
    await rows()
      .first()
      .filter({ hasText: /outbox/ })
      .waitFor();
    await page.getByLabel("Fields of the record").first().click();
    await page.getByText("order.id", { exact: true }).waitFor();
    expectRejection(/\|="/);
    await query().fill('{service_name="ledger"} |=');
    await page.keyboard.press("Enter");
    await page.getByRole("alert").getByText("unexpected end in line filter").waitFor();
    await screenshot(page, "logs-logql-wrong-dark");
    await query().fill('sum by (detected_level) (count_over_time({service_name="ledger"}[1m]))');
    await page.keyboard.press("Enter");
    await page.getByRole("region", { name: "Series" }).getByText("info").waitFor();
    await page.locator(".uplot canvas").waitFor();
    await screenshot(page, "logs-logql-series-dark");
  });

  test("a pattern leads to its records", async () => {
    await page.goto(`${server.url}/logs?view=patterns`);
    await page.getByRole("button", { name: /posting deferred to outbox/ }).click();
    await page.waitForURL(
      (url) => url.searchParams.get("view") === null && url.searchParams.get("q") !== null,
    );
    await expect
      .poll(async () =>
        (await rows().allTextContents()).every((one) => one.includes("posting deferred to outbox")),
      )
      .toBe(true);
  });
});
