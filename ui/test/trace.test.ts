import { gzipSync } from "node:zlib";
import { readFileSync } from "node:fs";
import type { Page } from "playwright-core";
import { afterAll, beforeAll, beforeEach, describe, expect, test } from "vitest";
import { formatDuration } from "../src/time/format";
import { int, resource } from "./fixture/orders";
import { FixtureServer } from "./fixture/server";
import { resourceSpans, type FixtureSpan } from "./fixture/spans";
import { tradingStore } from "./fixture/store";
import { DIST, hasChromium, openBrowser, screenshot, type OpenBrowser } from "./support/browser";
import { pageWithClock } from "./support/clock";
import { holdBack } from "./support/holdBack";
import { goByKeys } from "./support/keys";

const DAYS = "d".repeat(32);
const FRESH = "f".repeat(32);
const YEARS = "1".repeat(32);

function span(
  traceId: string,
  number: number,
  parent: number,
  start: bigint,
  duration: number,
  more: Partial<FixtureSpan> = {},
): FixtureSpan {
  const id = (of: number) => (of === 0 ? "" : of.toString(16).padStart(16, "0"));
  return {
    traceId,
    spanId: id(number),
    parentSpanId: id(parent),
    name: `step ${number}`,
    service: "batch",
    kind: 1,
    start,
    duration,
    error: false,
    statusMessage: "",
    attributes: [],
    resource: resource("batch"),
    scope: {},
    events: [],
    links: [],
    ...more,
  };
}

/** User workflows on a single trace. */
describe.skipIf(!hasChromium)("a trace", () => {
  let server: FixtureServer;
  let browser: OpenBrowser;
  let page: Page;
  let failing: FixtureSpan;

  beforeAll(async () => {
    const store = tradingStore(Date.now(), 40);
    const day = 86_400e9;
    const start = BigInt(Date.now()) * 1_000_000n - BigInt(5 * day);
    const events = Array.from({ length: 10_000 }, (_, k) => ({
      name: `tick ${k}`,
      timeUnixNano: String(start + BigInt(k)),
      attributes: [int("k", k)],
    }));
    store.addSpans([
      span(DAYS, 1, 0, start, 3 * day, { events }),
      span(DAYS, 2, 1, start + BigInt(day), 1),
      span(DAYS, 3, 1, start + BigInt(day) + 1n, 1),
    ]);
    // The second span's sender takes milliseconds for nanoseconds, and is back in 1970.
    store.addSpans([
      span(YEARS, 1, 0, start, 1e9),
      span(YEARS, 2, 1, start / 1_000_000n, 250e6),
      span(YEARS, 3, 1, start + 1_000n, 5e8),
    ]);
    server = await FixtureServer.start(store, DIST);
    browser = await openBrowser();
    failing = store.spans.find((one) => one.name === "Posting/PostExecution" && one.error)!;
  });
  beforeEach(async () => {
    page = await browser.blankTab();
  });
  afterAll(async () => {
    await browser?.close();
    await server?.close();
  });

  const open = async (query = "", traceId = failing.traceId) => {
    await page.goto(`${server.url}/trace/${traceId}${query}`);
    await page.waitForSelector("[data-drawn]");
  };
  const row = (text: string) => page.getByRole("row", { name: text });
  const firstRow = () =>
    page.locator("[role=treegrid] [aria-label]").first().getAttribute("aria-label");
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
    expect(await row("×48").getByRole("gridcell").getAttribute("aria-label")).toMatch(
      /p50 .*p99 .*Σ /,
    );
    await page.keyboard.press("ArrowRight");
    expect(await rowCount()).toBe(before + 47);
    await panel().getByText("db.query.text").waitFor();
    await page.keyboard.press("ArrowDown");
    await page.keyboard.press("ArrowLeft");
    expect(await rowCount()).toBe(before);
  });

  test("a filter keeps matching spans and their ancestors; Back shows all again", async () => {
    await open();
    const all = await rowCount();
    await page.getByRole("button", { name: "Errors only" }).click();
    expect(await rowCount()).toBe(5);
    await page.waitForURL(/only=errors/);
    await screenshot(page, "trace-errors");
    await page.getByRole("button", { name: /^Filter/ }).click();
    await page.getByLabel("postgres", { exact: true }).uncheck();
    expect(await rowCount()).toBe(3);
    await page.waitForURL(/hide=postgres/);
    await page.goBack();
    await expect.poll(rowCount).toBe(5);
    await page.goBack();
    await expect.poll(rowCount).toBe(all);
  });

  test("a filter that nothing matches says so and can be taken back", async () => {
    await page.goto(`${server.url}/trace/${failing.traceId}?only=errors&hide=ledger,postgres`);
    await page.getByText("No span matches the filter").waitFor();
    await page.getByRole("button", { name: /Show all/ }).click();
    await page.waitForSelector("[data-drawn]");
  });

  test("a copied URL shows the same picture, and so does Back", async () => {
    await open();
    // The picture has marks for the logs, and letters.
    await page.getByRole("tab", { name: /^Logs \d/ }).waitFor();
    await page.evaluate(() => document.fonts.ready);
    await row("margin.compute").click();
    for (const key of ["z", "s", "ArrowLeft", "m", "m"]) {
      await page.keyboard.press(key);
    }
    await page.mouse.move(400, 600);
    await page.mouse.wheel(0, 100);
    await page.mouse.move(5, 5);
    await page.waitForURL(/top=/);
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
    expect(await firstRow()).toContain("Limits/Check");
    const { duration } = server.store.traces
      .get(failing.traceId)!
      .find((one) => one.name === "Limits/Check")!;
    await page.getByTitle("Drag to zoom").getByText(formatDuration(duration)).waitFor();
    await page.keyboard.press("m");
    await page.keyboard.press("m");
    const exact = (await page.locator("[data-measured]").textContent())!.replace(/\D/g, "");
    expect(Number(exact)).toBe(duration);
    await screenshot(page, "trace-measure");
    await page.keyboard.press("o");
    expect(await firstRow()).toContain("NewOrderSingle");
  });

  test("an attribute is found wherever it is", async () => {
    await open();
    await page.keyboard.press("/");
    await page.keyboard.type("db.system=postgresql");
    await page.getByRole("status").getByText("52").waitFor();
    await page.keyboard.press("Enter");
    await panel().getByText("db.system").waitFor();
  });

  test("letters work after a click on a button, and g s still leads to the services", async () => {
    await open();
    await page.getByRole("button", { name: "Critical path" }).click();
    await page.keyboard.press("e");
    await panel().getByText("Posting/PostExecution").first().waitFor();
    await goByKeys(page, "s");
    await page.waitForURL("**/services");
  });

  test("a delayed view update does not change the URL of the next page", async () => {
    page = await pageWithClock();
    const release = await holdBack(page, "**/ServicesPage-*.js");
    await open();
    await page.clock.pauseAt(Date.now() + 600_000);
    await page.keyboard.press("e");
    await goByKeys(page, "s");
    await page.waitForURL("**/services");
    await page.clock.runFor(1_000);
    await page.clock.resume();
    release();
    expect(page.url()).toBe(`${server.url}/services`);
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
      .first()
      .click();
    await page.waitForURL((url) => !url.pathname.includes(failing.traceId));
    await panel().getByText("Posting/PostExecution").first().waitFor();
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
    await panel().getByText("Posting/PostExecution").first().waitFor();
    await page.keyboard.press("4");
    await page.getByRole("button", { name: "Errors" }).click();
    await page.waitForURL(/sort=errors/);
    await page.getByRole("button", { name: "Services" }).last().click();
    await expect
      .poll(() => page.getByRole("table", { name: "Services" }).getByRole("row").count())
      .toBe(10);
    await page.getByRole("button", { name: "Outlier spans" }).click();
    await page.getByText("Compared with").waitFor();
    await page.keyboard.press("5");
    await page.getByText("lock.acquired").first().waitFor();
  });

  test("a trace is compared with typical ones and with any other", async () => {
    await open();
    await page.getByRole("button", { name: "Compare" }).click();
    await page.getByRole("link", { name: /Typical traces/ }).click();
    await page.getByText(/\d+ traces with the same root operation/).waitFor();
    await page.goBack();
    const other = [...server.store.traces.keys()].find((id) => id !== failing.traceId)!;
    await page.getByRole("button", { name: "Compare" }).click();
    await page.getByLabel("Another trace").fill(other);
    await page.keyboard.press("Enter");
    await page.waitForURL(new RegExp(`with=${other}`));
    await page.getByText("only here").first().waitFor();
    await page.getByRole("button", { name: "Largest difference first" }).click();
    await page.waitForURL(/sort=difference/);
  });

  test("spans that come late are announced, and shown when asked for", async () => {
    page = await pageWithClock();
    const now = BigInt(Date.now()) * 1_000_000n;
    server.store.addSpans([span(FRESH, 1, 0, now, 5_000)]);
    await open("", FRESH);
    server.store.addSpans([span(FRESH, 2, 1, now + 100n, 50)]);
    await page.clock.fastForward(5_000);
    await page.getByText("1 more span has arrived").waitFor();
    expect(await rowCount()).toBe(1);
    await page.getByRole("button", { name: "Show it" }).click();
    await expect.poll(rowCount).toBe(2);
  });

  test("three days, one nanosecond and ten thousand events", async () => {
    await open("", DAYS);
    await page.getByText("Show 500 more of 9,980").click();
    expect(await panel().getByText(/^tick/).count()).toBe(520);
    await row("step 2").click();
    await page.keyboard.press("z");
    await page.getByText("1 ns", { exact: true }).first().waitFor();
    await screenshot(page, "trace-nanosecond");
  });

  test("a trace that began in 1970 opens, in each view, and can be zoomed to its other spans", async () => {
    await open("", YEARS);
    expect(await rowCount()).toBe(3);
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
    expect(page.url()).toContain(`/trace/${failing.traceId}?panel=off`);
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
    await page.goto(`${server.url}/file`);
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
    const line = (spans: readonly FixtureSpan[]) =>
      `${JSON.stringify({ resourceSpans: resourceSpans(spans) })}\n`;
    const spans = server.store.traces.get(failing.traceId)!;
    const [first, second] = [spans.slice(0, 20), spans.slice(20)];
    await page.goto(`${server.url}/file`);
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
    const spans = server.store.traces.get(failing.traceId)!;
    const otlp = JSON.stringify({ resourceSpans: resourceSpans(spans) });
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
    for (const [name, content] of [
      ["otlp.json", Buffer.from(otlp)],
      ["jaeger.json", Buffer.from(jaeger)],
      ["zipkin.json.gz", gzipSync(zipkin)],
    ] as const) {
      await page.goto(`${server.url}/file`);
      const asked = server.requests.length;
      await page
        .locator("[data-file]")
        .setInputFiles({ name, mimeType: "application/json", buffer: content });
      await page.waitForSelector("[data-drawn]");
      expect(await page.getByText(`${spans.length} spans in`).count(), name).toBe(1);
      await page.keyboard.press("e");
      await panel().getByText("service.name").waitFor();
      // The top bar polls the server status, and the navigation polls the open incidents.
      expect(
        server.requests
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
    await page.goto(`${server.url}/file`);
    await page
      .locator("[data-file]")
      .setInputFiles({ name: "x.json", mimeType: "application/json", buffer: Buffer.from("{}") });
    expect(await page.getByRole("alert").textContent()).toContain(
      "OTLP JSON, Jaeger JSON or Zipkin JSON",
    );
  });
});
