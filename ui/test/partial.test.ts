import type { Page, Request, Route } from "playwright-core";
import { afterAll, beforeAll, describe, test } from "vitest";
import { hasChromium, openBrowser, screenshot, type OpenBrowser } from "./support/browser";
import { settle } from "./support/busy";
import { allowStatus } from "./support/console";
import { expect } from "./support/expect";
import { hasServer, NO_HOOK_TIMEOUT, startServer, type Program } from "./support/programs";
import { routeOf, ROUTES } from "./support/routes";
import { traceIdOf } from "./support/shop";
import { addShop, INTERVAL, shopIncident } from "./support/shopDocuments";

/** Fewer than the shop's spans and log records. */
const ROWS_MAX = "500";

const NO_PAGE = "/no-page";

/** The pages whose charts and totals all come from scans. */
const SCANNING = new Set(["/traces", "/logs", "/analyze", "/dashboards/$id"]);

/** Whether a response of the server says that it is partial. It does not use the UI's code. */
async function isTruncated(request: Request): Promise<boolean> {
  const response = await request.response();
  // The body of a cancelled request is gone.
  const text = response?.ok() ? await response.text().catch(() => "{}") : "{}";
  const last = JSON.parse(text.trim().split("\n").at(-1) || "{}");
  const statistics = last.statistics ?? last.summary?.statistics;
  // The statistics of PromQL describe only its cost.
  return statistics !== undefined && !statistics.complete && !request.url().endsWith("/Query");
}

const STATES = "StateService/ListStates";
const SERVICES = "TraceService/ListServices";
const GRAPH = [STATES, SERVICES, "TraceService/GetServiceGraph"];

/**
 * The parts of a page that show only some of its responses, each with the RPCs behind it. A part is
 * not checked if all of those were complete. Everything else on a page with a truncated response
 * needs a mark, so a new page or figure is checked without an entry here.
 */
const SOURCES: Record<string, Record<string, readonly string[]>> = {
  "/": { "[data-service]": [STATES, SERVICES] },
  "/services": {
    "[role=region][aria-label=Services]": [STATES, SERVICES],
    "[data-node], button:has(> .hidden)": GRAPH,
  },
  "/services/$service": {
    "[aria-label=Rate], [aria-label=Errors], [aria-label=Duration], [aria-label=Operations]": [
      STATES,
      SERVICES,
      "TraceService/GetOperationMetrics",
    ],
    "[aria-label='Time breakdown']": ["LatencyService/GetTimeBreakdown"],
    "[aria-label='Root cause']": ["CorrelationService/FindRootCause"],
    "[aria-label='Service details'] > :nth-child(-n + 2)": GRAPH,
    "[title='Current version'], [aria-label=Explain] :is(h3 > :first-child, .mono)": [],
  },
  "/dependencies/$type": {
    "[aria-label=Rate], [aria-label=Errors], [aria-label=Duration], [aria-label=Callers]": [
      "DependencyService/GetDependency",
    ],
  },
  "/traces": { "[aria-label=Facets]": ["TraceService/ListAttributeValues"] },
  "/trace/$traceId": {
    "dl, #trace-view": [],
    "[aria-label='Span details'] section": ["TraceService/RankSpans"],
  },
  // The compared trace itself: its summary and its columns.
  "/compare/$traceId": {
    "div:has(> time), [role=cell]:is(:nth-child(1), :nth-child(2), :nth-child(4))": [],
  },
  "/incidents/$id": {
    "[aria-label^='Errors of ']": ["DetectionService/GetExpectation"],
    "[aria-label='Affected operations'], [aria-label=Alerts]": ["DetectionService/GetIncident"],
    "[aria-label='Rule query']": ["TraceService/QueryTraceMetrics", "LogService/QueryLogs"],
    "[aria-label='Error groups']": ["ErrorService/ListErrorGroups"],
    "[aria-label=Traces]": ["TraceService/SearchTraces"],
    "[aria-label='Log records']": ["LogService/SearchLogs"],
  },
  // The target and the thresholds are settings.
  "/slos": { "td:nth-of-type(2)": [] },
  "/slos/$name": { "[aria-label='Burn rate alerts'] td:nth-of-type(1)": [] },
  // Limits and activity are counters of the server.
  "/usage": { "[aria-label=Usage] > :first-child, [aria-label=Tenants]": [] },
};

/** Several pages have this panel. */
const EXPLAIN = {
  "[aria-label=Explain] :is(header, [aria-label=Attributes])": ["CorrelationService/Explain"],
  "[aria-label='Best combination']": ["TraceService/QueryTraceMetrics"],
};

/** The status bar, keys, times, and the rows of single traces. */
const NO_AGGREGATES = "footer, kbd, time, a:has(> time)";

/** Lists the parts that look complete on a page with a truncated response. Runs in the browser. */
function unmarkedParts({ isScanning, exact }: { isScanning: boolean; exact: string[] }): string[] {
  const main = document.querySelector("main")!;
  const isChecked = (one: Element) => !exact.some((selector) => one.closest(selector));
  const sparklines = [...main.querySelectorAll("svg[preserveAspectRatio=none]")];
  // A cell or a headline that is a count, rate, size, ratio or duration. An ID has leading zeros.
  const figure =
    /^(was |p\d+ )?[+−×]?(?!0\d)\d[\d,.]*( [KMG])?(\/s| %| [kMGT]?B| [nµm]?s)?( errors)?$/;
  const total = /^[\d,.]+( [KM])? (traces|spans|records|groups?|services)\b/;
  const nothing = /^(No|None|There are no) (?!open incidents|SLOs yet)\w+/;
  const texts = [...main.querySelectorAll<HTMLElement>("td, dd, b, p, h2, h3, span, small")].filter(
    (one) => one.checkVisibility() && isChecked(one),
  );
  const describeText = (one: HTMLElement) =>
    `"${one.innerText}" in ${one.closest("[aria-label]")?.ariaLabel ?? "the page"}`;
  const isBare = (one: HTMLElement) =>
    (figure.test(one.innerText.trim()) || total.test(one.innerText)) &&
    !/(≥|at least)\s$/.test(one.previousSibling?.textContent ?? "");
  const charts = [...main.querySelectorAll("canvas")].map(
    (one) => (one.closest("[role=img]:not(canvas)") ?? one).parentElement!,
  );
  const totals = main.innerText.matchAll(/^[\d,.]+( [KM])? (traces|spans|records|groups?)\b/gm);
  return [
    /\bComplete\b/.test(main.querySelector("footer")?.innerText ?? "") && "the status Complete",
    !main.innerText.includes("Partial results") && "no notice",
    ...[...charts, ...sparklines]
      .filter((one) => isChecked(one) && !one.querySelector("[data-unread]"))
      .map((one) => `a chart in ${one.closest("[aria-label]")?.ariaLabel ?? "the page"}`),
    ...(isScanning ? [...totals] : []).map(([text]) => `the total ${text}`),
    ...texts.filter((one) => isBare(one) || nothing.test(one.innerText)).map(describeText),
    (isScanning ? /^No \w+.*/m : /^None failed/m).exec(main.innerText)?.[0],
  ].filter((one) => typeof one === "string");
}

async function expectMarks(page: Page, path: string, truncated: string[]): Promise<void> {
  const route = routeOf(page.url());
  const exact = Object.entries({ ...EXPLAIN, ...SOURCES[route] })
    .filter(([, rpcs]) => !rpcs.some((rpc) => truncated.includes(rpc)))
    .map(([selector]) => selector);
  const unmarked = await page.evaluate(unmarkedParts, {
    isScanning: SCANNING.has(route),
    exact: [NO_AGGREGATES, ...exact],
  });
  expect.soft(unmarked, `${path}, with truncated responses of ${truncated}`).toEqual([]);
}

/** Makes the server's response partial, as corrupt data does, if it has statistics. */
async function makePartial(route: Route): Promise<void> {
  const response = await route.fetch();
  const text = await response.text();
  const isUnary = response.ok() && !text.trim().includes("\n");
  const json = isUnary && !route.request().url().endsWith("/Query") ? JSON.parse(text) : {};
  const statistics = { ...json.statistics, complete: false, warnings: ["a page is corrupt"] };
  await route.fulfill(json.statistics ? { json: { ...json, statistics } } : { response });
}

/** Opens a page without a reload, waits for its requests, and returns the truncated RPCs. */
async function visit(page: Page, path: string): Promise<string[]> {
  const navigate = (to: string) => page.evaluate((url) => history.pushState({}, "", url), to);
  const notFound = page.getByText("Page not found");
  await navigate(NO_PAGE);
  await notFound.waitFor();
  const truncated = new Set<string>();
  const running: Promise<unknown>[] = [];
  const watch = (request: Request) => {
    const [, rpc] = /\/v1\/(\w+Service\/\w+)$/.exec(request.url()) ?? [];
    if (rpc) {
      running.push(isTruncated(request).then((is) => is && truncated.add(rpc)));
    }
  };
  page.on("request", watch);
  await navigate(path);
  await expect(notFound).toHaveCount(0);
  await settle(page);
  page.off("request", watch);
  await Promise.all(running);
  return [...truncated];
}

describe.skipIf(!hasChromium || !hasServer)("a server whose row limit truncates scans", () => {
  let server: Program;
  let browser: OpenBrowser;
  let nowMillis: number;
  /** The URLs of routes that need parameters to show data. */
  let examples: Record<string, string>;

  beforeAll(async () => {
    browser = await openBrowser(undefined, false);
    server = await startServer({ "query.max-rows": ROWS_MAX });
    nowMillis = Math.floor(Date.now() / 60_000) * 60_000;
    await browser.context.clock.setFixedTime(nowMillis);
    await addShop(server.url, nowMillis);
    const errors = `${server.url}/api/heliograph/v1/errors?start=${nowMillis - 3_600_000}000000&end=${nowMillis}000000`;
    const { groups } = await (await fetch(errors)).json();
    examples = {
      "/services/$service": "/services/payments",
      "/errors/$id": `/errors/${groups[0].id}`,
      "/dependencies/$type": "/dependencies/database?name=postgresql",
      "/trace/$traceId": `/trace/${traceIdOf(421)}`,
      "/compare/$traceId": `/compare/${traceIdOf(421)}`,
      // Without a filter, the index has the counts.
      "/logs": "/logs?q=o*",
      "/analyze": "/analyze?q=duration:>1ms&view=chart",
      "/analyze/latency": `/analyze/latency?${INTERVAL}`,
      "/dashboards/$id": "/dashboards/shop",
      "/ready-made/$name": "/ready-made/jvm",
      "/incidents/$id": `/incidents/${await shopIncident(server.url)}`,
      "/slos/$name": "/slos/payments",
      "/settings/$section": "/settings/queries",
    };
  }, NO_HOOK_TIMEOUT);
  afterAll(async () => {
    await browser?.close();
    await server?.stop();
  });

  test("no page presents a truncated result as complete", { timeout: 600_000 }, async () => {
    allowStatus(504); // Metric queries fail at the limit.
    const page = await browser.blankTab();
    await page.goto(server.url + NO_PAGE);
    for (const [index, route] of ROUTES.entries()) {
      const path = examples[route] ?? route;
      expect(path, "a route with parameters needs an example").not.toContain("$");
      // With a new time, the page takes no result from the browser's cache.
      await browser.context.clock.setFixedTime(nowMillis + index + 1);
      const truncated = await visit(page, path);
      const isScanning = SCANNING.has(route);
      expect
        .soft(truncated.length > 0 || !isScanning, `the limit must truncate ${path}`)
        .toBe(true);
      if (truncated.length > 0) {
        await expectMarks(page, path, truncated);
        await screenshot(page, `partial${route.replace(/\W+/g, "-")}`);
      }
    }
  });

  // These pages read rollups, which stay below the row limit.
  test(
    "the figures of services, hosts, SLOs, usage and profiles are marked",
    { timeout: 600_000 },
    async () => {
      allowStatus(504);
      const page = await browser.blankTab();
      await page.route(/\/v1\/\w+Service\/\w+$/, makePartial);
      await page.goto(server.url + NO_PAGE);
      const service = examples["/services/$service"];
      const explained = `${service}?box=${nowMillis - 300_000}000000-${nowMillis}000000`;
      const dependency = examples["/dependencies/$type"];
      const profiles = ["/profiles?fn=shop.Card.verify", "/profiles?versus=service.version=1.0"];
      const lists = ["/", "/services", "/map", "/dependencies", "/hosts", "/changes", "/usage"];
      for (const [index, path] of [
        ...lists,
        service,
        explained,
        dependency,
        "/slos",
        examples["/slos/$name"],
        ...profiles,
      ].entries()) {
        await browser.context.clock.setFixedTime(nowMillis + ROUTES.length + index + 1);
        const truncated = await visit(page, path);
        expect.soft(truncated, `${path} must have a partial response`).not.toEqual([]);
        await expectMarks(page, path, truncated);
      }
      await page.unrouteAll({ behavior: "ignoreErrors" });
    },
  );
});
