import { test } from "vitest";
import { hasChromium, openBrowser, screenshot } from "./support/browser";
import { expect } from "./support/expect";
import { sendJson } from "./support/shop";

const url = process.env.HELIOGRAPH_URL;
const MINUTE = 60_000;
const NOW = Date.now();
const TENANT = `dropped-${NOW}`;

const minutesAgo = (minutes: number) => `${NOW - minutes * MINUTE}000000`;
const resource = { attributes: [{ key: "service.name", value: { stringValue: "cart" } }] };
const processed = (spans: number, dropped: boolean) => ({
  startTimeUnixNano: minutesAgo(6),
  timeUnixNano: minutesAgo(5),
  asInt: spans,
  attributes: [{ key: "dropped", value: { boolValue: dropped } }],
});

test.skipIf(!hasChromium || url === undefined)(
  "the list of services and the page of one say that its SDK has dropped spans",
  async () => {
    const browser = await openBrowser();
    const spans = Array.from({ length: 10 }, (_, index) => ({
      traceId: `${index + 1}`.padStart(32, "0"),
      spanId: "0000000000000001",
      name: "GET /cart",
      kind: 2,
      startTimeUnixNano: minutesAgo(index + 2),
      endTimeUnixNano: `${NOW - (index + 2) * MINUTE + 20}000000`,
    }));
    await sendJson(`${url}/v1/traces`, TENANT, {
      resourceSpans: [{ resource, scopeSpans: [{ spans }] }],
    });
    const dataPoints = [processed(9_500, false), processed(500, true)];
    const sum = { isMonotonic: true, aggregationTemporality: 2, dataPoints };
    await sendJson(`${url}/v1/metrics`, TENANT, {
      resourceMetrics: [
        { resource, scopeMetrics: [{ metrics: [{ name: "processedSpans", sum }] }] },
      ],
    });
    // A strong read waits for the spans and the points.
    await sendJson(`${url}/api/heliograph/v1/StateService/ListJobs`, TENANT, {});

    const page = await browser.blankTab();
    await page.goto(`${url}/services?tenant=${TENANT}`);
    const listed = page.getByRole("status").filter({ hasText: "These services lost spans" });
    await listed.getByRole("link", { name: "cart" }).click();
    const notice = page.getByRole("status").filter({ hasText: "lost 500 of its spans (5.0%)" });
    await notice.waitFor();
    await expect(page.getByText("lacks spans")).toHaveCount(3);
    await screenshot(page, "dropped-spans");

    await notice.getByRole("button", { name: "Create alert" }).click();
    await page.getByRole("dialog").waitFor();
    await screenshot(page, "dropped-spans-alert");
  },
);
