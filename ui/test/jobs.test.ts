import type { Page } from "playwright-core";
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test } from "vitest";
import { FixtureServer } from "./fixture/server";
import { tradingStore } from "./fixture/store";
import { DIST, hasChromium, openBrowser, screenshot, type OpenBrowser } from "./support/browser";

/** On-call workflows across pages. */
describe.skipIf(!hasChromium)("jobs", () => {
  let server: FixtureServer;
  let browser: OpenBrowser;
  let page: Page;

  beforeAll(async () => {
    server = await FixtureServer.start(tradingStore(Date.now(), 100), DIST);
    browser = await openBrowser({ width: 1280, height: 800 });
  });
  beforeEach(async () => {
    page = await browser.blankTab();
  });
  afterAll(async () => {
    await browser?.close();
    await server?.close();
  });

  const results = () => page.locator("[data-trace]");

  test("Changes shows when failures began and the deploy at that time, and explains them in one click", async () => {
    // An increase of errors is significant only with enough traces.
    const busy = await FixtureServer.start(tradingStore(Date.now(), 400), DIST);
    onTestFinished(() => busy.close());
    await page.goto(`${busy.url}/changes`);
    const ongoing = page.getByRole("status").filter({ hasText: "ailing since" });
    await ongoing.getByText("ledger 4.2.1").waitFor();
    await screenshot(page, "changes-failing-dark");
    await ongoing.getByRole("link", { name: "Explain" }).click();
    await page.waitForURL(/explain=errors/);
    await page.getByLabel("Explain").getByText("4.2.1").first().waitFor();
  });

  test("failures are explained beside all others from wherever they are listed", async () => {
    await page.goto(`${server.url}/traces?q=service:ledger%20status:error`);
    await results().first().waitFor();
    await page.getByRole("button", { name: "Explain failures" }).click();
    const panel = page.getByLabel("Explain");
    await panel.getByText("4.2.1", { exact: true }).first().waitFor();
    await screenshot(page, "explain-failures-dark");
    expect(
      Number((await panel.getByText(/^Rest/).textContent())?.replace(/\D/g, "")),
    ).toBeGreaterThan(100);
  });

  test("an order's ID from a mail is found in all signals, and one key opens its trace", async () => {
    const span = server.store.spans.find((one) =>
      JSON.stringify(one.attributes).includes("order.id"),
    )!;
    const order = (
      span.attributes as { key: string; value: { stringValue?: string; intValue?: string } }[]
    ).find((one) => one.key === "order.id")!.value;
    const text = order.stringValue ?? order.intValue ?? "";
    await page.goto(`${server.url}/services`);
    await page.getByRole("heading", { name: "Services" }).waitFor();
    await page.keyboard.press("Control+k");
    await page.getByRole("combobox", { name: "Search and commands" }).fill(` ${text} `);
    await page.getByRole("option", { name: `order.id: ${text}` }).waitFor();
    await screenshot(page, "palette-order-dark");
    await page.keyboard.press("Enter");
    await page.waitForURL(`**/trace/${span.traceId}?*`);
  });

  test("a shared link has the times on display", async () => {
    await page.goto(`${server.url}/traces?q=status:error&from=now-5m`);
    await results().first().waitFor();
    await page.keyboard.press("y");
    const copied = () => page.evaluate(() => navigator.clipboard.readText());
    await expect.poll(copied).toMatch(/\?q=status:error&from=20\d\d-[^&]+Z&to=20\d\d-[^&]+Z$/);
    await page.goto(await copied());
    await results().first().waitFor();
  });

  test("/ puts the cursor into the query of every page, and ? works after a click on a box", async () => {
    for (const [path, name] of [
      ["/traces", "Query"],
      ["/logs", "Query"],
      ["/metrics/explore", "Query A"],
    ]) {
      await page.goto(`${server.url}${path}`);
      const query = page.getByRole(path === "/traces" ? "combobox" : "textbox", {
        name,
        exact: true,
      });
      await query.waitFor();
      await page.keyboard.press("/");
      await page.keyboard.type("gl");
      await expect
        .poll(
          async () => (await query.inputValue().catch(() => undefined)) ?? query.textContent(),
          { message: path },
        )
        .toBe("gl");
      expect(new URL(page.url()).pathname, path).toBe(path);
    }
    await page.goto(`${server.url}/traces`);
    await page.getByRole("checkbox", { name: /^error/ }).check();
    await page.keyboard.press("?");
    await page.getByRole("dialog", { name: "Help" }).waitFor();
  });

  test("a service has the same colour on every page", async () => {
    const colourOf = async (path: string, place: string) => {
      await page.goto(`${server.url}${path}`);
      const mark = page
        .locator(place)
        .filter({ hasText: /^ledger/ })
        .locator("i[style*='svc']")
        .first();
      await mark.waitFor();
      return mark.evaluate((element) => getComputedStyle(element).backgroundColor);
    };
    const inFacets = await colourOf("/traces", "label");
    expect(await colourOf("/logs", "label")).toBe(inFacets);
    expect(await colourOf("/traces?q=service:ledger%20status:error&view=patterns", "label")).toBe(
      inFacets,
    );
  });

  test("quantile, grouping and filter of a metric are chosen, and stand in the PromQL", async () => {
    await page.goto(
      `${server.url}/metrics/explore?expr=${encodeURIComponent("sum(rate(ledger_post_duration_seconds[5m]))")}`,
    );
    const builder = page.getByRole("group", { name: "Metric query builder" });
    await builder.getByLabel("Show").selectOption("p99");
    const editor = page.getByRole("textbox", { name: "Query A" });
    await expect
      .poll(() => editor.textContent())
      .toBe("histogram_quantile(0.99, sum(rate(ledger_post_duration_seconds[5m])))");
    await builder.getByLabel("Group by").selectOption("job");
    await expect.poll(() => editor.textContent()).toContain("sum by (job) (rate(");
    await builder.getByLabel("Filter by").selectOption("job");
    await builder.getByLabel("Value of job").fill("ledger");
    // A value that is known already is taken at once.
    await page.keyboard.press("Enter");
    await expect.poll(() => editor.textContent()).toContain('{job="ledger"}');
    await screenshot(page, "metrics-builder-dark");
  });

  test("records that match are saved as lines of JSON", async () => {
    await page.goto(`${server.url}/logs?q=service:ledger`);
    const saving = page.waitForEvent("download");
    await page.getByRole("button", { name: "Export JSON" }).click();
    const lines = (await (await (await saving).createReadStream()).toArray())
      .join("")
      .trim()
      .split("\n")
      .map((line) => JSON.parse(line) as { service: string });
    expect(lines.length).toBeGreaterThan(10);
    expect(new Set(lines.map((one) => one.service))).toEqual(new Set(["ledger"]));
  });
});
