import type { Page } from "playwright-core";
import { afterAll, beforeAll, beforeEach, describe, expect, test } from "vitest";
import { archive } from "./fixture/archive";
import { cluster, shards } from "./fixture/cluster";
import { FixtureServer } from "./fixture/server";
import { tradingStore } from "./fixture/store";
import { DIST, hasChromium, openBrowser, screenshot, type OpenBrowser } from "./support/browser";
import { allowStatus } from "./support/console";
import { testPage } from "./support/pageCheck";

/** The Servers page, and how other pages differ in a cluster. */
describe.skipIf(!hasChromium)("servers", () => {
  let server: FixtureServer;
  let browser: OpenBrowser;

  beforeAll(async () => {
    server = await FixtureServer.start(tradingStore(Date.now(), 20), DIST);
    browser = await openBrowser({ width: 1280, height: 1000 });
  });
  beforeEach(() => {
    server.store.cluster = server.store.shards = undefined;
    delete server.store.archive;
    server.store.problems = [];
  });
  afterAll(async () => {
    await browser?.close();
    await server?.close();
  });

  async function open(
    path: string,
    status: object | undefined,
    ofShards?: object[],
  ): Promise<Page> {
    server.store.cluster = status;
    server.store.shards = ofShards;
    const page = await browser.blankTab();
    await page.goto(server.url + path);
    return page;
  }

  const row = (page: Page, name: string) =>
    page
      .getByRole("group", { name: "State of each server" })
      .getByRole("row", { name })
      .innerText();

  test("a single server has no Servers link, and the page says that there is no cluster", async () => {
    const page = await open("/settings/ingest", undefined);
    await page.getByText("Acknowledged after fsync").waitFor();
    await page.getByText(/% of 100/).waitFor();
    expect(await page.getByRole("link", { name: /servers/i }).count()).toBe(0);
    await page.goto(`${server.url}/settings/servers`);
    await page.getByText("This server is not part of a cluster").waitFor();
  });

  test("a background check that fails is shown with the rules", async () => {
    const message =
      "the check of states fails for a tenant (not enough memory), so its failing jobs and quiet services open no incident; the server's log names the tenant and the cause; add memory or CPU, or raise the query limit that it names";
    server.store.problems = [
      { alert: "HeliographCheckFailing", server: "heliograph-a", message },
      { alert: "HeliographDiskFull", server: "heliograph-b", message: "disk is full" },
    ];
    const page = await open("/alerts", undefined);
    await page.getByText(`Server heliograph-a: ${message}`).waitFor();
    expect(await page.getByText("disk is full").count()).toBe(0);
    await screenshot(page, "alerts-failing-check");
  });

  test("missing files are named in the top bar, and their remedy is shown with the rules", async () => {
    const message = "missing file logs/default/0-4; put the files back";
    server.store.problems = [{ alert: "HeliographFilesMissing", server: "standalone", message }];
    const page = await open("/alerts", undefined);
    await page.getByTitle("Tenant").getByText("files missing").waitFor();
    expect(await page.getByText("Server standalone:").textContent()).toContain(message);
  });

  test("the keyboard leads from the top bar to them, and the page follows the loss of a zone", async () => {
    const page = await open("/settings/about", cluster(false));
    await page.getByRole("link", { name: "3 servers" }).waitFor();
    await page.getByTitle("Tenant").focus();
    await page.keyboard.press("Tab");
    await page.keyboard.press("Enter");
    expect(await row(page, "heliograph-a")).toMatch(/this server\s+ready\s+none/);
    expect(await row(page, "heliograph-c")).toMatch(/leader\s+ready/);
    await page.getByText(/1.099.511.627.776 to 1.099.516.440.152/).waitFor();
    expect(await page.getByText(/writes are not acknowledged/).count()).toBe(0);
    expect(await page.getByRole("region", { name: "Servers" }).innerText()).not.toMatch(/shard/i);

    server.store.cluster = cluster(true);
    await page
      .getByText("Only 1 of 3 replicas is in sync, and Kafka needs 2: writes are not acknowledged.")
      .waitFor();
    await page.getByRole("link", { name: "1 of 3 servers, no writes" }).waitFor();
    expect(await row(page, "heliograph-a")).toContain("leader");
    expect(await row(page, "heliograph-b")).toMatch(/behind\s+42.0 s/);
    expect(await row(page, "heliograph-c")).toMatch(/silent\s+2 min ago/);

    await page.setViewportSize({ width: 390, height: 844 });
    await screenshot(page, "phone-servers");
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(
      390,
    );
  });

  test("shards show their replicas, lag and skew, and the page follows the loss of one", async () => {
    const page = await open("/settings/servers", cluster(false), shards(false));
    const shardRow = (name: RegExp) =>
      page
        .getByRole("group", { name: "State of each shard" })
        .getByRole("row", { name })
        .innerText();
    const backupRow = (name: RegExp) =>
      page
        .getByRole("group", { name: "Backup of each shard" })
        .getByRole("row", { name })
        .innerText();
    await page.getByRole("link", { name: "9 servers" }).waitFor();
    expect(await shardRow(/^1 /)).toMatch(
      /3 of 3\s+none\s+3 of 3\s+2.05 G\s+850 M\s+115 M\s+121 GB\s+orders <b>pod-1<\/b>\s+8.200 series/,
    );
    expect(await shardRow(/^Skew/)).toMatch(/^Skew\s+1.50\s+1.50\s+1.50/);
    expect(await backupRow(/^1 /)).toMatch(/no errors\s+12 min ago\s+12 s ago/);
    expect(await row(page, "heliograph-a")).toMatch(/this server\s+0\s+ready/);
    expect(await row(page, "shard-1-a")).toMatch(/^shard-1-a\s+1\s+ready/);

    server.store.shards = shards(true);
    await page
      .getByText("Shard 2 is unavailable, so query results are incomplete: connection refused")
      .waitFor();
    await page.getByRole("link", { name: "4 of 7 servers, no writes to shard 1" }).waitFor();
    expect(await shardRow(/^1 /)).toMatch(/1 of 3\s+42.0 s\s+1 of 3/);
    expect(await shardRow(/^2 /)).toMatch(/^2\s+unavailable\s*$/);
    expect(await backupRow(/^1 /)).toMatch(/errors on shard-1-b\s+1 h ago/);
    expect(await backupRow(/^2 /)).toMatch(/^2\s+unknown\s*$/);
    await page.getByText("Shard 1: shard-1-b has an object store error: snapshot:").waitFor();

    await page.setViewportSize({ width: 390, height: 844 });
    await screenshot(page, "phone-shards");
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(
      390,
    );
  });

  test("with a cluster the ingest log has no size and no budget", async () => {
    const page = await open("/settings/ingest", cluster(false));
    await page.getByText("topic heliograph").waitFor();
    expect(await page.getByRole("complementary", { name: "Throughput" }).innerText()).not.toMatch(
      /fsync|% of/,
    );
  });

  test("storage shows that there is no object store, or its uploaded and pending data", async () => {
    const page = await open("/settings/storage", undefined);
    await page.getByText("No object store is configured.").waitFor();

    server.store.archive = archive(Date.now());
    await page.reload();
    await page
      .getByText("shipping the log: s3://telemetry/production: request timed out")
      .waitFor();
    expect(await page.getByRole("row", { name: /^traces 9.600/ }).innerText()).toMatch(
      /8.640.*2 · 2.*\d+ min ago/s,
    );
    await page.getByText("they are incomplete or corrupt: 1.").waitFor();
  });

  const stored = () => {
    server.store.archive = archive(Date.now());
    return `${server.url}/settings/storage`;
  };
  testPage(() => browser, { name: "object-store", url: stored, ready: "text=Reads per month" });

  const url = () => {
    server.store.cluster = cluster(true);
    return `${server.url}/settings/servers`;
  };
  testPage(() => browser, { name: "servers", url, ready: "text=Store offsets" });

  const sharded = () => {
    server.store.cluster = cluster(false);
    server.store.shards = shards(true);
    return `${server.url}/settings/servers`;
  };
  testPage(() => browser, { name: "shards", url: sharded, ready: "text=Largest target" });

  test("a live tail that loses its server resumes from its cursor", async () => {
    allowStatus(503);
    const page = await open("/logs", cluster(false));
    const cursors: string[] = [];
    const answers = [
      { status: 200, body: part("before the loss", "here") },
      { status: 503, body: JSON.stringify({ error: { message: "this server is behind" } }) },
      { status: 200, body: part("while it was lost", "further") },
    ];
    await browser.context.route("**/LogService/TailLogs", (route) => {
      const answer = answers[cursors.push(route.request().postDataJSON().cursor) - 1];
      return answer ? route.fulfill(answer) : route.continue();
    });
    await page.locator("[data-record]").first().waitFor();
    await page.keyboard.press("l");
    await page.getByText("while it was lost").waitFor();
    await page.getByText(/records\/s, lag/).waitFor();
    await expect.poll(() => cursors).toEqual(["", "here", "here", "further"]);
    expect(await page.getByText("before the loss").count()).toBe(1);
  });
});

function part(text: string, cursor: string): string {
  const entry = {
    id: cursor,
    orderUnixNano: String(BigInt(Date.now()) * 1_000_000n),
    body: { stringValue: text },
  };
  return `${JSON.stringify({ batch: { entries: [entry], resources: [{}], scopes: [{}] }, cursor })}\n`;
}
