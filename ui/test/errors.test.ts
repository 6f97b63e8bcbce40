import { describe, expect, test } from "vitest";
import { hasChromium, openBrowser } from "./support/browser";
import { hasCheckout, runCheckout } from "./support/checkout";

const url = process.env.HELIOGRAPH_URL;
const canRun = url !== undefined && hasCheckout;
if (!canRun) {
  console.log("skipped: no HELIOGRAPH_URL, or no JavaScript client (errors of a real application)");
}

describe.skipIf(!hasChromium || !canRun)("error groups on a running server", () => {
  const tenant = `errors-${Date.now()}`;
  const release = (version: string, secondsAgo: number) =>
    runCheckout({ tenant, version, secondsAgo });
  const listed = async () => {
    const headers = { "x-scope-orgid": tenant, "x-heliograph-consistency": "strong" };
    const response = await fetch(`${url}/api/heliograph/v1/errors`, { headers });
    return (await response.json()) as { deploys?: object[] };
  };

  test("Which exceptions are new since the deploy?", { timeout: 120_000 }, async () => {
    await release("1.0", 180);
    await release("2.0", 90);
    await expect
      .poll(async () => (await listed()).deploys?.length, { timeout: 60_000, interval: 500 })
      .toBe(1);
    const browser = await openBrowser();
    const page = await browser.blankTab();
    const counts = () => page.locator("[data-group] td.strong").allTextContents();

    await page.goto(`${url}/?tenant=${tenant}`);
    await page
      .getByRole("navigation", { name: "Pages" })
      .getByRole("link", { name: "Errors" })
      .click();
    await expect.poll(counts).toEqual(["5", "4"]);
    const checkbox = await page.getByRole("checkbox", { name: "New errors" }).boundingBox();
    expect(checkbox?.width, "the checkbox is next to its label").toBeLessThan(30);
    await page.getByRole("button", { name: /checkout 2\.0/ }).click();
    await expect.poll(counts).toEqual(["4"]);
    expect(await page.locator("[data-group]").textContent()).toMatch(/TypeError.*New since 2\.0/);

    await page.keyboard.press("j");
    await page.keyboard.press("Enter");
    await page.getByRole("region", { name: "Stack trace" }).getByText("applyCoupon").waitFor();
    const examples = page.getByRole("table", { name: "Examples" });
    expect(await examples.getByText("span and log").count()).toBe(4);

    await page.getByRole("button", { name: "Resolve", exact: true }).click();
    await page.getByRole("button", { name: "Reopen" }).waitFor();
    await release("2.1", 0);
    await listed();
    await page.reload();
    await page.getByText("Regressed").waitFor();

    await examples.getByRole("link").first().click();
    await page.getByLabel("Span details").getByText("reading 'discount'").first().waitFor();
    await browser.close();
  });
});
