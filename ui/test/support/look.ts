import axe, { type RunOptions } from "axe-core";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { screenshot, type OpenBrowser } from "./browser";

/** A page and how it is known to be there; what there is to do before it is looked at. */
interface Look {
  /** Of its pictures. */
  readonly name: string;
  readonly url: () => string;
  /** Selector of what shows that its data has come. */
  readonly ready: string;
  readonly prepare?: ((page: Page) => Promise<void>) | undefined;
}

/**
 * Two tests of a page: as it opens, in the dark theme, and after a change to the light one. Each takes a picture, and axe
 * finds nothing wrong; after the change it looks at colours alone, since nothing else has changed.
 */
export function testLooks(browser: () => OpenBrowser, { name, url, ready, prepare }: Look): void {
  let page: Page;

  test(`${name} in dark`, async () => {
    page = await browser().context.newPage();
    await page.addInitScript(() => localStorage.setItem("heliograph.theme", "dark"));
    await page.goto(url());
    await page.waitForSelector(ready);
    await prepare?.(page);
    await page.waitForTimeout(300);
    await screenshot(page, `${name}-dark`);
    expect(await violations(page, {})).toEqual([]);
  });

  test(`${name} in light`, async () => {
    await page.getByRole("button", { name: "Theme: dark" }).dispatchEvent("click");
    await page.evaluate(
      () => new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn))),
    );
    await screenshot(page, `${name}-light`);
    expect(await violations(page, { runOnly: ["color-contrast", "link-in-text-block"] })).toEqual(
      [],
    );
    await page.close();
  });
}

export async function violations(page: Page, options: RunOptions): Promise<string[]> {
  await page.evaluate(`window.axe || (() => { ${axe.source} })()`);
  return page.evaluate(async (wanted) => {
    const run = (window as unknown as { axe: typeof axe }).axe;
    const result = await run.run(document, { ...wanted, resultTypes: ["violations"] });
    return result.violations.flatMap((one) =>
      one.nodes.map((node) => `${one.id}: ${node.target.join(" ")} ${node.failureSummary ?? ""}`),
    );
  }, options);
}
