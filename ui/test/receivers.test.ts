import { afterAll, beforeAll, describe, test } from "vitest";
import { hasChromium, openBrowser, type OpenBrowser } from "./support/browser";
import { expectNotification } from "./support/notification";
import { hasServer, NO_HOOK_TIMEOUT, startServer, type Program } from "./support/programs";
import { startReceivers, type MockReceivers } from "./support/receivers";

/** The Webhook receiver is in workflows.test.ts. */
describe.skipIf(!hasChromium || !hasServer)("receivers on a real server", () => {
  let server: Program;
  let receivers: MockReceivers;
  let browser: OpenBrowser;

  beforeAll(async () => {
    [receivers, browser] = await Promise.all([startReceivers(), openBrowser()]);
    server = await startServer({ "tls.ca-file": receivers.caFile });
  }, NO_HOOK_TIMEOUT);
  afterAll(async () => {
    await browser?.close();
    await server?.stop();
    receivers?.stop();
  });

  const RECEIVERS: [string, () => Record<string, string>, string, string][] = [
    ["Slack", () => ({ Address: `${receivers.url}/slack` }), "/slack", '"blocks"'],
    ["Microsoft Teams", () => ({ Address: `${receivers.url}/teams` }), "/teams", "AdaptiveCard"],
    [
      "PagerDuty",
      () => ({ "Address (optional)": `${receivers.url}/events`, "Routing key": "key-17" }),
      "/events",
      '"routing_key":"key-17"',
    ],
    [
      "E-mail",
      () => ({ "Mail server": receivers.mailUrl, To: "duty@example.com", From: "a@example.com" }),
      "duty@example.com",
      "From: a@example.com",
    ],
  ];
  test.each(RECEIVERS)(
    "Save stores the tested %s receiver with the rule, and the notification arrives",
    async (type, fields, to, format) => {
      const page = await browser.blankTab();
      await expectNotification(page, server.url, receivers, { type, fields: fields(), to, format });
    },
  );
});
