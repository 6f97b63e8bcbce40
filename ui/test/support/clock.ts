import type { Page } from "playwright-core";
import { openBrowser } from "./browser";

/** A page whose clock the test can move. It has its own browser: a clock is that of all pages, and stays. */
export async function pageWithClock(): Promise<Page> {
  const browser = await openBrowser();
  await browser.context.clock.install();
  return browser.blankTab();
}
