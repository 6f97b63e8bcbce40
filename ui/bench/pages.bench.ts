import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "vitest";
import { openBrowser } from "../test/support/browser";
import { recordLoad } from "./pageRecorder";
import { PageTour, type Stop } from "./pageTour";

/*
 * The browser's part of `./heliograph bench pages`, `firm` and `full-load`: it opens every page
 * and writes down what happened. Java's package `io.heliograph.bench.pages` starts it, and judges
 * the recording.
 */

interface Plan {
  readonly url: string;
  readonly search: string;
  readonly extraStops: readonly Stop[];
  /** Receives recording.json and the screenshots. */
  readonly directory: string;
  /** The bearer token of all requests; empty without authentication. */
  readonly token: string;
  /** If false, only the extra stops are opened. */
  readonly opensRoutes: boolean;
}

const PLAN = process.env.HELIOGRAPH_PAGES_PLAN;
/** Well above the server's default query timeout, so that a truncated result is seen. */
const PAGE_TIMEOUT_MILLIS = 120_000;

test.runIf(PLAN)("records every page", { timeout: 0 }, async () => {
  const { url, search, extraStops, directory, token, opensRoutes } = JSON.parse(PLAN!) as Plan;
  const browser = await openBrowser({ width: 1400, height: 800 }, false);
  try {
    if (token) {
      await browser.context.setExtraHTTPHeaders({ authorization: `Bearer ${token}` });
    }
    // A user's browser has the shared scripts and fonts in its cache. This page reads no telemetry.
    await recordLoad(await browser.blankTab(), `${url}/file`, PAGE_TIMEOUT_MILLIS);
    const tour = new PageTour(search, extraStops);
    const pages = [];
    for (const { name, path } of opensRoutes ? tour : extraStops) {
      const page = await browser.blankTab();
      const load = await recordLoad(page, url + path, PAGE_TIMEOUT_MILLIS);
      pages.push({ name, ...load });
      process.stderr.write(`pages: ${name} took ${load.millis} ms\n`);
      await page.screenshot({ path: join(directory, `page${name.replace(/\W+/g, "-")}.png`) });
      tour.follow(await page.evaluate(ownLinks));
    }
    const version = browser.context.browser()?.version() ?? "unknown";
    writeFileSync(
      join(directory, "recording.json"),
      JSON.stringify({ chromiumVersion: version, pages, unreachedRoutes: tour.unreached }),
    );
  } finally {
    await browser.close();
  }
});

/** Runs in the browser. */
function ownLinks(): string[] {
  return [...document.querySelectorAll<HTMLAnchorElement>("a[href]")]
    .filter((link) => link.origin === location.origin)
    .map((link) => link.href);
}
