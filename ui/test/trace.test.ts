import { gzipSync } from "node:zlib";
import { readFileSync } from "node:fs";
import type { Page } from "playwright-core";
import { afterAll, beforeAll, beforeEach, describe, test } from "vitest";
import { formatDuration } from "../src/time/format";
import { failedPosting, orders } from "./data/orders";
import { nanosOf, spanIdOf, tracesJson, type Span } from "./data/otlp";
import { openBrowser, screenshot, type OpenBrowser } from "./support/browser";
import { holdBack, settle, withoutWaiting } from "./support/busy";
import { pageWithClock } from "./support/clock";
import { expect, expectSome } from "./support/expect";
import { goByKeys } from "./support/keys";
import { request } from "./support/outage";
import { hasTenants, Tenant } from "./support/tenant";
import { recordRequests } from "./support/tenantStubs";

const DAYS = "d".repeat(32);
const FRESH = "f".repeat(32);
const YEARS = "1".repeat(32);

const span = (traceId: string, number: number, start: bigint, duration: number): Span => ({
  traceId,
  spanId: spanIdOf(number),
  parentSpanId: spanIdOf(number === 1 ? 0 : 1),
  name: `step ${number}`,
  service: "batch",
  start,
  duration,
});

/** User workflows on a single trace. */
describe.skipIf(!hasTenants)("a trace", () => {
  const tenant = new Tenant();
  let browser: OpenBrowser;
  let page: Page;
  let failing: Span;
  /** Those of the failing span's trace. */
  let spans: Span[];
  let otherTrace: string;

  beforeAll(async () => {
    const telemetry = orders(20, { hasRepeats: true });
    // Each database is a service here, so that a filter can hide some of a request's failed spans.
    const all = telemetry.spans.map((one) => ({
      ...one,
      service: String(one.attributes?.["peer.service"] ?? one.service),
    }));
    failing = failedPosting(telemetry);
    spans = all.filter((one) => one.traceId === failing.traceId);
    otherTrace = all[0].traceId;
    const day = 86_400e9;
    const start = nanosOf(Date.now()) - BigInt(5 * day);
    const events = Array.from({ length: 10_000 }, (_, k) => ({
      name: `tick ${k}`,
      time: start + BigInt(k),
      attributes: { k: BigInt(k) },
    }));
    const odd = [
      { ...span(DAYS, 1, start, 3 * day), events },
      span(DAYS, 2, start + BigInt(day), 1),
      span(DAYS, 3, start + BigInt(day) + 1n, 1),
    ];
    const years = tracesJson([
      span(YEARS, 1, start, 1e9),
      // Its exporter takes milliseconds for nanoseconds, and is back in 1970. The server warns of that.
      span(YEARS, 2, start / 1_000_000n, 250e6),
      span(YEARS, 3, start + 1_000n, 5e8),
    ]);
    await request("POST", `${tenant.url}/v1/traces`, years, { "x-scope-orgid": tenant.name });
    await tenant.send({ spans: [...all, ...odd], logs: telemetry.logs });
    browser = await openBrowser();
  });
  beforeEach(async () => {
    page = await tenant.tabOf(browser);
  });
  afterAll(() => browser?.close());

  const open = async (query = "", traceId = failing.traceId) => {
    await page.goto(`${tenant.url}/trace/${traceId}${query}`);
    await page.waitForSelector("[data-drawn]");
    await settle(page);
  };
  const row = (text: string) => page.getByRole("row", { name: text });
  const firstRow = () =>
    page.locator("[role=treegrid] [aria-label]").nth(0).getAttribute("aria-label");
  const rowCount = () => page.locator("[role=treegrid]").getAttribute("aria-rowcount").then(Number);
  const panel = () => page.getByLabel("Span details");
  const picture = (of = page) =>
    of
      .locator("[data-drawn] canvas")
      .evaluateAll((strips) =>
        strips.map((strip) => (strip as HTMLCanvasElement).toDataURL()).join(),
      );

  test("repeats are one row that says what they add up to, and open into their members", async () => {
    await open();
    const before = await rowCount();
    await row("×48").click();
    await panel().getByText("Longest calls").waitFor();
    await expect(row("×48").getByRole("gridcell")).toHaveAttribute("aria-label", /p50 .*p99 .*Σ /);
    await page.keyboard.press("ArrowRight");
    await expect.poll(rowCount).toBe(before + 47);
    await panel().getByText("db.query.text").waitFor();
    await page.keyboard.press("ArrowDown");
    await page.keyboard.press("ArrowLeft");
    await expect.poll(rowCount).toBe(before);
  });

  test("a filter keeps matching spans and their ancestors; Back shows all again", async () => {
    await open();
    const all = await rowCount();
    await page.getByRole("button", { name: "Errors only" }).click();
    await expect.poll(rowCount).toBe(5);
    await page.waitForURL(/only=errors/);
    await screenshot(page, "trace-errors");
    await page.getByRole("button", { name: /^Filter/ }).click();
    await page.getByLabel("postgres", { exact: true }).uncheck();
    await expect.poll(rowCount).toBe(3);
    await page.waitForURL(/hide=postgres/);
    await page.goBack();
    await expect.poll(rowCount).toBe(5);
    await page.goBack();
    await expect.poll(rowCount).toBe(all);
  });

  test("a filter that nothing matches says so and can be taken back", async () => {
    await page.goto(`${tenant.url}/trace/${failing.traceId}?only=errors&hide=ledger,postgres`);
    await page.getByText("No span matches the filter").waitFor();
    await page.getByRole("button", { name: /Show all/ }).click();
    await page.waitForSelector("[data-drawn]");
  });

  test("a copied URL shows the same picture, and so does Back", async () => {
    // With all rows open, the list can scroll.
    await open("?c=o");
    // The picture has marks for the logs, and letters.
    await page.getByRole("tab", { name: /^Logs \d/ }).waitFor();
    await page.evaluate(() => document.fonts.ready);
    await row("positions.load").click();
    for (const key of ["z", "s", "ArrowLeft", "m", "m"]) {
      await page.keyboard.press(key);
    }
    await page.mouse.move(400, 600);
    await page.mouse.wheel(0, 100);
    await page.mouse.move(5, 5);
    await page.waitForURL(/top=/);
    await settle(page);
    const before = await picture();
    const url = page.url();
    await page.getByRole("tab", { name: "Table" }).click();
    await page.getByRole("table").waitFor();
    await page.goBack();
    await expect.poll(() => picture()).toBe(before);
    const other = await browser.context.newPage();
    await other.goto(url);
    await other.waitForSelector("[data-drawn]");
    await expect.poll(() => picture(other)).toBe(before);
    await other.close();
  });

  test("a span is opened as the root, and time is measured in nanoseconds", async () => {
    await open("?c=o");
    await row("Limits/Check").click({ position: { x: 100, y: 10 } });
    await page.keyboard.press("o");
    await expect.poll(firstRow).toContain("Limits/Check");
    const { duration } = spans.find((one) => one.name === "Limits/Check")!;
    await page.getByTitle("Drag to zoom").getByText(formatDuration(duration)).waitFor();
    await page.keyboard.press("m");
    await page.keyboard.press("m");
    await expect
      .poll(async () =>
        Number((await page.locator("[data-measured]").textContent())!.replace(/\D/g, "")),
      )
      .toBe(duration);
    await screenshot(page, "trace-measure");
    await page.keyboard.press("o");
    await expect.poll(firstRow).toContain("NewOrderSingle");
  });

  test("an attribute is found wherever it is", async () => {
    await open();
    await page.keyboard.press("/");
    await page.keyboard.type("db.system.name=postgresql");
    await page.getByRole("status").getByText("51").waitFor();
    await page.keyboard.press("Enter");
    await panel().getByText("db.system.name").waitFor();
  });

  test("letters work after a click on a button, and g s still leads to the services", async () => {
    await open();
    await page.getByRole("button", { name: "Critical path" }).click();
    await page.keyboard.press("e");
    await expectSome(panel().getByText("Posting/PostExecution"));
    await goByKeys(page, "s");
    await page.waitForURL("**/services");
  });

  test("a delayed view update does not change the URL of the next page", async () => {
    page = await pageWithClock();
    await tenant.select(page.context());
    const release = await holdBack(page, "**/ServicesPage-*.js");
    await open();
    await page.clock.pauseAt(Date.now() + 600_000);
    await withoutWaiting(page, async () => {
      await page.keyboard.press("e");
      await goByKeys(page, "s");
      await page.waitForURL("**/services");
      await page.clock.runFor(1_000);
    });
    await page.clock.resume();
    release();
    await expect(page).toHaveURL(`${tenant.url}/services`);
    await page.getByRole("heading", { name: "Services", exact: true }).waitFor();
  });

  test("the panel says how unusual a span is and leads to others like it", async () => {
    await open(`?span=${failing.spanId}`);
    await panel()
      .getByText(/^p\d+(\.\d+)? of this operation/)
      .waitFor();
    await panel().getByText("Same operation in other traces").waitFor();
    await panel()
      .locator("section", { hasText: "Same operation in other traces" })
      .getByRole("link")
      .nth(0)
      .click();
    await page.waitForURL((url) => !url.pathname.includes(failing.traceId));
    await expectSome(panel().getByText("Posting/PostExecution"));
  });

  test("flame graph, map and table lead to spans by mouse and by key", async () => {
    await open();
    await page.keyboard.press("2");
    const graph = page.getByRole("application");
    await graph.focus();
    await page.keyboard.press("ArrowDown");
    await page.keyboard.press("ArrowRight");
    await page.keyboard.press("Enter");
    await page.waitForURL(/frame=/);
    await page.getByRole("button", { name: "All calls" }).click();
    await page.keyboard.press("3");
    await page.getByRole("button", { name: /^ledger \d/ }).click();
    await expectSome(panel().getByText("Posting/PostExecution"));
    await page.keyboard.press("4");
    await page.getByRole("button", { name: "Errors" }).click();
    await page.waitForURL(/sort=errors/);
    await page.getByRole("button", { name: "Services" }).last().click();
    await expect(page.getByRole("table", { name: "Services" }).getByRole("row")).toHaveCount(10);
    await page.getByRole("button", { name: "Outlier spans" }).click();
    await page.getByText("Compared with").waitFor();
    await page.keyboard.press("5");
    await expectSome(page.getByText("lock.acquired"));
  });

  test("a trace is compared with typical ones and with any other", async () => {
    await open();
    await page.getByRole("button", { name: "Compare" }).click();
    await page.getByRole("link", { name: /Typical traces/ }).click();
    await page.getByText(/\d+ traces with the same root operation/).waitFor();
    await page.goBack();
    await page.getByRole("button", { name: "Compare" }).click();
    await page.getByLabel("Another trace").fill(otherTrace);
    await page.keyboard.press("Enter");
    await page.waitForURL(new RegExp(`with=${otherTrace}`));
    await expectSome(page.getByText("only here"));
    await page.getByRole("button", { name: "Largest difference first" }).click();
    await page.waitForURL(/sort=difference/);
  });

  test("spans that come late are announced, and shown when asked for", async () => {
    page = await pageWithClock();
    await tenant.select(page.context());
    const now = nanosOf(Date.now());
    await tenant.send({ spans: [span(FRESH, 1, now, 5_000)] });
    await open("", FRESH);
    await tenant.send({ spans: [span(FRESH, 2, now + 100n, 50)] });
    await page.clock.fastForward(5_000);
    await page.getByText("1 more span has arrived").waitFor();
    await expect.poll(rowCount).toBe(1);
    await page.getByRole("button", { name: "Show it" }).click();
    await expect.poll(rowCount).toBe(2);

    const log = { service: "batch", time: now, severity: 9, body: "late record", traceId: FRESH };
    await tenant.send({ logs: [log] });
    await page.getByRole("button", { name: "Reload", exact: true }).click();
    await page.getByRole("tab", { name: /Logs/ }).click();
    await expectSome(page.getByText("late record"));
  });

  test("three days, one nanosecond and ten thousand events", async () => {
    await open("", DAYS);
    await page.getByText("Show 500 more of 9,980").click();
    await expect(panel().getByText(/^tick/)).toHaveCount(520);
    await row("step 2").click();
    await page.keyboard.press("z");
    await expectSome(page.getByText("1 ns", { exact: true }));
    await screenshot(page, "trace-nanosecond");
  });

  test("a trace that began in 1970 opens, in each view, and can be zoomed to its other spans", async () => {
    await open("", YEARS);
    await expect.poll(rowCount).toBe(3);
    await screenshot(page, "trace-years");
    await row("step 3").click();
    await page.keyboard.press("z");
    for (let k = 0; k < 20; k++) {
      await page.keyboard.press("w");
    }
    await screenshot(page, "trace-years-zoomed");
    for (const tab of [/Flame/, /Map/, /Table/, /Logs/, /Waterfall/]) {
      await page.getByRole("tab", { name: tab }).click();
    }
    await page.waitForSelector("[data-drawn]");
  });

  test("a trace is found by the last digits of its ID, and the address becomes the whole one", async () => {
    await open("?panel=off", failing.traceId.slice(16));
    await expect.poll(() => page.url()).toContain(`/trace/${failing.traceId}?panel=off`);
  });

  test("a server's span that has the ID of its client's, as Zipkin's clients send it, is shown as itself", async () => {
    const call = {
      traceId: "2".repeat(32),
      id: "c".repeat(16),
      timestamp: 1_795_512_662_118_204,
      duration: 900,
    };
    const file = [
      { ...call, name: "get soup", kind: "CLIENT", localEndpoint: { serviceName: "waiter" } },
      {
        ...call,
        name: "give soup",
        kind: "SERVER",
        shared: true,
        localEndpoint: { serviceName: "cook" },
      },
    ];
    await page.goto(`${tenant.url}/file`);
    await page
      .locator("[data-file]")
      .setInputFiles({
        name: "zipkin.json",
        mimeType: "application/json",
        buffer: Buffer.from(JSON.stringify(file)),
      });
    await row("give soup").click();
    await panel().getByText("SERVER", { exact: true }).waitFor();
    await panel().getByText("zipkin.shared").waitFor();
    await page.waitForURL(/span=c{16}_/);
    await row("get soup").click();
    await panel().getByText("CLIENT", { exact: true }).waitFor();
  });

  test("parts of a trace in several files are merged, and truncation is reported", async () => {
    const line = (part: readonly Span[]) => `${JSON.stringify(tracesJson(part))}\n`;
    const [first, second] = [spans.slice(0, 20), spans.slice(20)];
    await page.goto(`${tenant.url}/file`);
    await page.locator("[data-file]").setInputFiles([
      { name: "a.jsonl", mimeType: "", buffer: Buffer.from(line(first)) },
      {
        name: "b.jsonl.gz",
        mimeType: "",
        buffer: gzipSync(line(second) + line(first).repeat(20)).subarray(0, -9),
      },
    ]);
    await page.waitForSelector("[data-drawn]");
    await page.getByText(`${spans.length} spans in`).waitFor();
    await page.getByText("spans may be missing").waitFor();
    await screenshot(page, "trace-file-cut");
  });

  test("a trace file is looked at without the server, whatever its format, and saved as OTLP", async () => {
    const otlp = JSON.stringify(tracesJson(spans));
    const jaeger = JSON.stringify({
      data: [
        {
          traceID: failing.traceId,
          processes: Object.fromEntries(
            spans.map((one) => [one.service, { serviceName: one.service }]),
          ),
          spans: spans.map((one) => ({
            traceID: one.traceId,
            spanID: one.spanId,
            operationName: one.name,
            startTime: Number(one.start / 1000n),
            duration: Math.ceil(one.duration / 1000),
            processID: one.service,
            references:
              one.parentSpanId === ""
                ? []
                : [{ refType: "CHILD_OF", traceID: one.traceId, spanID: one.parentSpanId }],
            tags: one.error ? [{ key: "error", type: "bool", value: true }] : [],
          })),
        },
      ],
    });
    const zipkin = JSON.stringify(
      spans.map((one) => ({
        traceId: one.traceId,
        id: one.spanId,
        parentId: one.parentSpanId || undefined,
        name: one.name,
        timestamp: Number(one.start / 1000n),
        duration: Math.ceil(one.duration / 1000),
        localEndpoint: { serviceName: one.service },
        tags: one.error ? { error: "no" } : {},
      })),
    );
    const requests = recordRequests(page);
    for (const [name, content] of [
      ["otlp.json", Buffer.from(otlp)],
      ["jaeger.json", Buffer.from(jaeger)],
      ["zipkin.json.gz", gzipSync(zipkin)],
    ] as const) {
      await page.goto(`${tenant.url}/file`);
      await settle(page);
      const asked = requests.length;
      await page
        .locator("[data-file]")
        .setInputFiles({ name, mimeType: "application/json", buffer: content });
      await page.waitForSelector("[data-drawn]");
      await expect(page.getByText(`${spans.length} spans in`), name).toHaveCount(1);
      await page.keyboard.press("e");
      await panel().getByText("service.name").waitFor();
      // The top bar polls the server status, and the navigation polls the open incidents.
      expect(
        requests
          .slice(asked)
          .filter((one) => !/\/(status|identity|DetectionService\/ListIncidents)$/.test(one)),
        name,
      ).toEqual([]);
    }
    await screenshot(page, "trace-file");
    const [download] = await Promise.all([
      page.waitForEvent("download"),
      page.getByRole("button", { name: "OTLP" }).click(),
    ]);
    const saved = JSON.parse(readFileSync(await download.path(), "utf8"));
    expect(
      saved.resourceSpans.flatMap((one: { scopeSpans: { spans: object[] }[] }) =>
        one.scopeSpans.flatMap((scope) => scope.spans),
      ),
    ).toHaveLength(spans.length);
    await page.reload();
    await page.getByText("This link refers to a local file").waitFor();
  });

  test("an invalid trace file is rejected with the expected formats", async () => {
    await page.goto(`${tenant.url}/file`);
    await page
      .locator("[data-file]")
      .setInputFiles({ name: "x.json", mimeType: "application/json", buffer: Buffer.from("{}") });
    await expect(page.getByRole("alert")).toContainText("OTLP JSON, Jaeger JSON or Zipkin JSON");
  });
});
