import type { Page } from "playwright-core";
import { afterAll, beforeAll, beforeEach, describe, expect, test } from "vitest";
import { FixtureServer } from "./fixture/server";
import { tradingStore } from "./fixture/store";
import { DIST, hasChromium, openBrowser, type OpenBrowser } from "./support/browser";
import { allowStatus } from "./support/console";

describe.skipIf(!hasChromium)("dependencies", () => {
  let server: FixtureServer;
  let browser: OpenBrowser;
  let page: Page;

  beforeAll(async () => {
    server = await FixtureServer.start(tradingStore(Date.now(), 30), DIST);
    browser = await openBrowser();
  });
  beforeEach(async () => {
    page = await browser.blankTab();
  });
  afterAll(async () => {
    await browser?.close();
    await server?.close();
  });

  const region = (name: string) => page.getByRole("region", { name, exact: true });

  test("a database's page opens from the map by keyboard, and has the map's numbers", async () => {
    await page.goto(`${server.url}/map`);
    const node = page.locator('[data-node="database postgres"]');
    const [, rate, errors, p99] = /: (.*), (.*) errors, p99 (.*)/.exec(
      (await node.getAttribute("title")) ?? "",
    )!;
    await node.press("Enter");

    await region("Rate").getByText(rate).waitFor();
    await region("Errors").getByText(errors).waitFor();
    await region("Duration").getByText(p99).waitFor();
    await region("Callers").getByRole("link", { name: "ledger" }).waitFor();
    await region("N+1 patterns").getByRole("link", { name: "Example" }).first().press("Enter");
    await page.waitForURL(/\/trace\/[0-9a-f]{32}\?.*span=/);
  });

  test("a sample is stated, and can be replaced by all calls", async () => {
    await page.goto(`${server.url}/dependencies/database?name=postgres`);
    const sample = page.getByText(/estimated from a sample of \d/);
    await sample.getByRole("button", { name: "Read all calls" }).click();
    await sample.waitFor({ state: "detached" });
    expect(page.url()).toContain("exact=on");
  });

  test("the list leads to a queue's delay, in the selected environment", async () => {
    await page.goto(`${server.url}/dependencies?env=staging`);
    await page.getByText("No dependencies in this time range").waitFor();
    await page.getByRole("combobox", { name: "Environment" }).selectOption({ index: 0 });
    await page.getByRole("textbox", { name: "Filter by name" }).fill("KAF");
    await expect.poll(() => page.locator("[data-dependency]").count()).toBe(1);
    await page.getByRole("link", { name: /kafka/ }).click();
    await region("Time from send to processing").getByRole("link", { name: "ledger" }).waitFor();
  });

  test("a dependency without calls says so", async () => {
    allowStatus(404);
    await page.goto(`${server.url}/dependencies/database?name=gone`);
    await page.getByText("No calls in this time range").waitFor();
  });
});
