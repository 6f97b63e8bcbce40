import type { Page } from "playwright-core";
import { expect } from "vitest";
import { chooseInChartMenu } from "./chartMenu";
import type { MockReceivers } from "./receivers";

interface Receiver {
  readonly type: string;
  /** The values of its form, by label. */
  readonly fields: Record<string, string>;
  /** Its path or mail address. */
  readonly to: string;
  /** Text that only its format has. */
  readonly format: string;
}

/** Creates a firing rule with a tested receiver in a new tenant, and waits for the notification. */
export async function expectNotification(
  page: Page,
  url: string,
  receivers: MockReceivers,
  { type, fields, to, format }: Receiver,
): Promise<void> {
  const button = (name: string) => page.getByRole("button", { name, exact: true });
  const tenant = `notification-${Date.now()}`;
  await page.goto(`${url}/metrics/explore?expr=vector(1)&tenant=${tenant}`);
  await chooseInChartMenu(page, "Create alert");
  await page.getByRole("textbox", { name: "Threshold" }).fill("0");
  await page.getByRole("textbox", { name: "Name", exact: true }).fill("Always firing");
  await button("Add a receiver").click();
  await page.getByLabel("Receiver type").selectOption(type);
  await button("Save").click();
  await page.getByText("The new receiver is incomplete").waitFor();
  for (const [label, value] of Object.entries(fields)) {
    await page.getByLabel(label, { exact: true }).fill(value);
  }
  await button("Test").click();
  await page.getByText(/^Delivered/).waitFor();
  expect(receivers.sentTo(to)[0]).toContain(format);
  await button("Save").click();
  await page.getByText("The rule is enabled").waitFor();
  await expect
    .poll(() => receivers.sentTo(to).find((body) => body.includes("Always firing")))
    .toContain(format);
}
