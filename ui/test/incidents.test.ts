import type { Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { FixtureServer } from "./fixture/server";
import { tradingStore } from "./fixture/store";
import {
  DIST,
  hasChromium,
  openBrowser,
  screenshot,
  settle,
  type OpenBrowser,
} from "./support/browser";
import { allowStatus } from "./support/console";
import { violations } from "./support/pageCheck";
import { outOfReach } from "./support/reach";

const TITLE = "ledger: 4.1 % errors in Posting/PostExecution since deploy 4.2.1";

describe.skipIf(!hasChromium)("incidents", () => {
  let server: FixtureServer;
  let browser: OpenBrowser;
  let page: Page;

  beforeAll(async () => {
    server = await FixtureServer.start(tradingStore(Date.now(), 40), DIST);
    browser = await openBrowser({ width: 1280, height: 800 });
    page = await browser.blankTab();
    await page.addInitScript(() => localStorage.setItem("heliograph.principal", "Anna"));
  });
  afterAll(async () => {
    await browser?.close();
    await server?.close();
  });

  const button = (name: string | RegExp) => page.getByRole("button", { name });

  const banner = () =>
    page.getByRole("region", { name: "Open incidents" }).getByRole("link", { name: TITLE });
  const header = () => page.locator("main header").filter({ hasText: "All incidents" });
  const openIncident = async () => {
    await page.goto(`${server.url}/incidents/ledger-1`);
    await page
      .getByRole("img", { name: /Errors over time/ })
      .locator("canvas")
      .waitFor();
  };

  test("the list has open incidents first, with their causes, and j, k and Enter open one", async () => {
    await page.goto(`${server.url}/incidents`);
    const list = page.getByRole("region", { name: "Incidents", exact: true });
    await expect
      .poll(() => list.getByRole("heading").allTextContents())
      .toEqual(["Open 2", "Resolved 1"]);
    expect(await list.getByRole("link").allTextContents()).toEqual([
      expect.stringMatching(/^ledger: 4.1 % errors.*version 4.2.1 of ledger.*Ongoing since/),
      expect.stringMatching(/^SlowPosting.*Critical Ongoing since.*alert rule/),
      expect.stringMatching(/^risk-check: traffic down.*Resolved .* lasted 20 min/),
    ]);
    expect(server.requests.filter((one) => one.endsWith("FindRootCause"))).toEqual([]);
    for (const key of ["j", "j", "k", "Enter"]) {
      await page.keyboard.press(key);
    }
    await page.getByRole("heading", { name: TITLE, level: 1 }).waitFor();
    await page
      .getByRole("img", { name: /Errors over time/ })
      .locator("canvas")
      .waitFor();
    await page.getByRole("region", { name: "Traces" }).locator("[data-trace]").first().waitFor();
    await page
      .getByRole("region", { name: "Log records" })
      .getByText("posting deferred to outbox")
      .first()
      .waitFor();
    expect(await outOfReach(page)).toEqual([]);
  });

  test("on a phone, the first screen has the title, state, cause and deploy, and feedback is last", async () => {
    await openIncident();
    await page.setViewportSize({ width: 390, height: 844 });
    const parts = [
      page.getByRole("heading", { level: 1 }),
      header().getByText(/^Warning Ongoing since/),
      header().getByText("The likely root cause is version 4.2.1 of ledger.", { exact: true }),
      page.getByText(/^Deploy ledger 4.2.1/).first(),
      ...["Impact", "Evidence", "Error groups", "Timeline", "Feedback"].map((name) =>
        page.getByRole("heading", { name }),
      ),
    ];
    await Promise.all(parts.map((part) => part.waitFor()));
    await settle(page);
    const tops: number[] = [];
    for (const part of parts) {
      tops.push((await part.boundingBox())?.y ?? NaN);
    }
    expect(tops).toEqual([...tops].sort((a, b) => a - b));
    expect(tops[3]).toBeLessThan(500);
  });

  test("the state and the cause follow the chosen time zone", async () => {
    await openIncident();
    const hours = async () =>
      [...(await header().innerText()).matchAll(/(\d\d):\d\d(?::\d\d)?/g)].map(([, hour]) =>
        Number(hour),
      );
    const utc = await hours();
    expect(utc).toHaveLength(3);
    await page.getByTitle("Time range (.)").click();
    await page.getByLabel("Time zone").selectOption("Asia/Tokyo");
    await expect.poll(hours).toEqual(utc.map((hour) => (hour + 9) % 24));
  });

  test("the deploy links to the comparison of its versions", async () => {
    await openIncident();
    expect(await page.getByRole("link", { name: "ledger 4.2.1" }).getAttribute("href")).toMatch(
      /^\/services\/ledger\?.*version=4.2.1/,
    );
  });

  test("a deploy without a connection to the fault is a click away", async () => {
    await page.route(/GetIncident$/, async (route) => {
      const json = await (await route.fetch()).json();
      const [blamed, other] = json.incident.findings;
      Object.assign(other, { version: "1.145.0", versionStartUnixNano: blamed.startUnixNano });
      await route.fulfill({ json });
    });
    await openIncident();
    const changes = page.getByRole("region", { name: "Changes" });
    const harmless = changes.getByRole("link", { name: "order-router 1.145.0" });
    await changes.getByRole("link", { name: "ledger 4.2.1" }).waitFor();
    expect(await harmless.isVisible()).toBe(false);
    await changes.getByText("1 deploy without a known connection").press("Enter");
    await harmless.waitFor();
  });

  test("Home keeps a silenced outage above the fold, with its old deploy", async () => {
    await page.route(/ListIncidents$/, async (route) => {
      const json = await (await route.fetch()).json();
      const [outage, alert] = json.incidents;
      Object.assign(outage, { severity: "critical", silence: "working" });
      outage.findings[0].versionStartUnixNano = String(
        BigInt(outage.startUnixNano) - 3_600n * 10n ** 9n,
      );
      const alerts = ["warning", "critical", "warning", "critical"].map((severity, id) => ({
        ...alert,
        id: `alert-${id}`,
        rule: { name: "Lag", labels: { severity, pod: `pod-${id}` } },
      }));
      await route.fulfill({ json: { incidents: [...alerts, outage], total: 5 } });
    });
    await page.goto(server.url);
    const cards = page.getByRole("region", { name: "Open incidents" }).getByRole("link");
    await expect
      .poll(() => cards.allTextContents())
      .toEqual([
        expect.stringMatching(/pod=pod-1Critical Ongoing/),
        expect.stringMatching(/pod=pod-0Warning Ongoing/),
        expect.stringContaining(TITLE),
        "2 more open, including 1 critical",
      ]);
    const changed = page.getByRole("region", { name: "What changed" });
    await changed.getByRole("link", { name: "ledger 4.2.1 likely cause" }).waitFor();
    await settle(page);
    expect(await changed.innerText()).not.toContain("No deploys");
    expect(await violations(page, {})).toEqual([]);
    await button("Silence Lag").first().press("Enter");
    expect(await page.getByLabel("Labels").inputValue()).toContain("pod=pod-1");
  });

  test("an error group is linked with the incident's range", async () => {
    await openIncident();
    const groups = page.getByRole("region", { name: "Error groups" });
    await groups.getByRole("link", { name: /PSQLException.*could not serialize/ }).click();
    await page.waitForURL(/\/errors\/0+a1\?from=\d{4}-/);
  });

  test("the links to the evidence omit the selected environment", async () => {
    await page.goto(`${server.url}/incidents/ledger-1?env=staging`);
    const target = (region: string, name: string | RegExp) =>
      page.getByRole("region", { name: region }).getByRole("link", { name }).getAttribute("href");
    expect(await target("Error groups", /PSQLException/)).not.toContain("env=");
    expect(await target("Root cause", "Logs")).not.toContain("env=");
    expect(await target("Log records", /^all$/)).not.toContain("env=");
    expect(await header().getByRole("link", { name: "All incidents" }).getAttribute("href")).toBe(
      "/incidents?env=staging",
    );
  });

  test("the root cause links to its evidence, and can be confirmed or corrected", async () => {
    await openIncident();
    const cause = page.getByRole("region", { name: "Root cause" });
    await header().getByRole("button", { name: "93 % confidence" }).waitFor();
    await cause.getByText("An error is new").waitFor();
    expect(await page.getByText("% confidence").count()).toBe(1);
    const weak = cause.getByText("Calls take 3 ms");
    expect(await weak.isVisible()).toBe(false);
    await cause.getByText("Less likely: postings-db").click();
    await weak.waitFor();
    const logs = await cause.getByRole("link", { name: "Logs" }).getAttribute("href");
    expect(new URL(logs ?? "", server.url).searchParams.get("q")).toBe(
      "service:ledger /^posting deferred .*$/",
    );
    await button("Confirm ledger as the root cause").click();
    await page.getByText("A user identified ledger as the root cause.").waitFor();
    await button("Remove label").click();
    await page.getByLabel("Another root cause").fill("kafka");
    await button("Set as cause").click();
    await page.getByText("A user identified kafka as the root cause.").waitFor();
  });

  test("a cause from partial data has one mark with details, and never looks complete", async () => {
    await page.route(/GetIncident$/, async (route) => {
      const json = await (await route.fetch()).json();
      json.incident.rootCause.missingData = "MISSING_DATA_NOT_READ";
      await route.fulfill({ json });
    });
    await openIncident();
    expect(await page.getByText("% confidence").count()).toBe(0);
    await page
      .locator("footer")
      .getByRole("button", { name: "Root cause from partial data", exact: true })
      .waitFor();
    await page.getByRole("button", { name: "Partial data", exact: true }).press("Enter");
    await page.getByRole("dialog").getByText("This may be wrong.").waitFor();
  });

  test("an acknowledgement shows on the page and in the list, and can be withdrawn", async () => {
    await openIncident();
    await button(/^Acknowledge$/).click();
    await page.getByText("acknowledged by Anna").waitFor();
    await page.getByRole("link", { name: "All incidents" }).click();
    await page.getByRole("link", { name: /acknowledged by Anna/ }).click();
    await button("Withdraw acknowledgement").click();
    await button(/^Acknowledge$/).waitFor();
    expect(await page.getByText("acknowledged by").count()).toBe(0);
  });

  test("another finding is drawn when it is chosen", async () => {
    await openIncident();
    await page.keyboard.press("j");
    await page.getByRole("img", { name: /Typical latency over time/ }).waitFor();
    expect(new URL(page.url()).searchParams.get("finding")).toBe("1");
  });

  test("feedback can be given with a reason, and undone", async () => {
    await openIncident();
    await button(/^Expected/).click();
    await button("load test").click();
    await button("Yes, expected").click();
    await page.getByText("Anna marked this as expected (load test)").waitFor();
    await button("Undo").click();
    await page.getByText("Anna marked this as").waitFor({ state: "detached" });
  });

  test("a link that marks an incident as noise requires confirmation", async () => {
    await page.goto(`${server.url}/incidents/ledger-1?label=noise`);
    await page.getByRole("dialog", { name: "Mark this incident as noise?" }).waitFor();
    expect(await page.getByText("Anna marked this as").count()).toBe(0);
    await button("Yes, noise").click();
    await page.getByText("Anna marked this as noise").waitFor();
    await page.getByText("The limit of ledger is 1.5").waitFor();
    expect(page.url()).not.toContain("label");
    await button("Undo").click();
  });

  test("the link of an attached alert opens its incident, with that alert first", async () => {
    await page.route(/GetIncident$/, async (route) => {
      const postData = route.request().postData()?.replace("alert-11", "ledger-1");
      const json = await (await route.fetch({ postData })).json();
      const alerts = Array.from({ length: 12 }, (_, i) => ({
        id: `alert-${i}`,
        rule: { name: "TooSlow", labels: { pod: `<b>${i}</b>` } },
        summary: `TooSlow: pod ${i}`,
        startUnixNano: json.incident.startUnixNano,
      }));
      Object.assign(json.incident, { alerts, alertCount: 15 });
      await route.fulfill({ json });
    });
    await page.goto(`${server.url}/incidents/alert-11`);
    await page.getByText("The linked alert is a symptom of this incident").waitFor();
    const alerts = page.getByRole("region", { name: "Alerts" });
    expect(await alerts.getByRole("listitem").first().innerText()).toContain("pod=<b>11</b>");
    await alerts.getByRole("button", { name: "Show 2 more" }).press("Enter");
    await alerts.getByText("3 more are not shown").waitFor();
    expect(await alerts.getByRole("listitem").count()).toBe(12);
    await page.unrouteAll({ behavior: "wait" });
  });

  test("a wide incident leads with its cause, and a merged one's link opens it", async () => {
    const title = "customer-db is slow: 550 services and 31 % of entry requests affected";
    const services = ["ledger", ...Array.from({ length: 549 }, (_, i) => `billing-worker-${i}`)];
    await page.route(/(GetIncident|ListIncidents)$/, async (route) => {
      const postData = route.request().postData()?.replace("merged-1", "ledger-1");
      const json = await (await route.fetch({ postData })).json();
      const incident = json.incident ?? json.incidents[0];
      Object.assign(incident, {
        title,
        services,
        mergedIds: ["merged-1"],
        origin: { kind: "KIND_DEPENDENCY", name: "customer-db" },
        cause: "The likely root cause is customer-db",
        rootCause: undefined,
        findings: services.map((service) => ({ ...incident.findings[0], service })),
      });
      await route.fulfill({ json });
    });
    const impact = page.getByRole("region", { name: "Affected operations" });
    for (const colorScheme of ["dark", "light"] as const) {
      await page.emulateMedia({ colorScheme });
      await page.goto(server.url);
      await page
        .getByRole("status", { name: "State" })
        .getByText("An incident started in customer-db")
        .waitFor();
      await page.getByRole("heading", { name: title }).waitFor();
      expect(await page.getByText(title).count()).toBe(1);
      await screenshot(page, `wide-home-${colorScheme}`);
      await page.goto(`${server.url}/incidents/merged-1`);
      await page.getByText("was merged into this one").waitFor();
      await impact.getByText("Show 544 more").waitFor();
      await settle(page);
      await screenshot(page, `wide-incident-${colorScheme}`);
    }
    expect(await impact.innerText()).not.toContain("started here");
    await button("and 538 more").click();
    await impact.getByRole("link", { name: "billing-worker-548" }).waitFor();
    await button("Silence").click();
    expect(await page.getByLabel("Labels").inputValue()).toBe(
      "alertname=Incident, incident_id=ledger-1",
    );
    await page.unrouteAll({ behavior: "wait" });
  });

  test("a silence is made from the incident", async () => {
    await openIncident();
    await button("Silence").click();
    expect(await page.getByLabel("Labels").inputValue()).toBe("alertname=Incident, service=ledger");
    await button("Create silence").click();
    await page.getByRole("dialog").waitFor({ state: "detached" });
    expect(
      server.requests.filter((one) => one.endsWith("DocumentService/PutDocument")),
    ).toHaveLength(1);
  });

  test("a team can neither label a shared incident nor expire the tenant's silence", async () => {
    await openIncident();
    await button("Silence").click();
    await button("Create silence").click();
    await page.getByRole("dialog").waitFor({ state: "detached" });
    let shared = false;
    await page.route("**/GetIncident", async (route) => {
      const json = await (await route.fetch()).json();
      json.incident.silence = "ledger";
      json.incident.shared = shared;
      await route.fulfill({ json });
    });
    const expectEnabled = async (teams: string[], expected: boolean[]) => {
      const services = teams.length > 0 ? ["ledger", "order-router"] : [];
      const grants = [{ tenants: ["default"], rights: ["RIGHT_WRITE"], teams, services }];
      server.identity = { requiresAuthentication: true, principal: "Anna", grants };
      await openIncident();
      await button("Anna").waitFor();
      await settle(page);
      const names = [
        "Acknowledge",
        "Expire silence",
        /^Noise/,
        "Set as cause",
        "Resolve",
        "Detach",
      ];
      await button("Export").waitFor();
      await page.getByRole("heading", { name: "Timeline" }).waitFor();
      const usable = (name: string | RegExp) => button(name).and(page.locator(":enabled")).count();
      await expect
        .poll(async () => (await Promise.all(names.map(usable))).map(Boolean))
        .toEqual(expected);
    };

    await expectEnabled([], [true, true, true, true, true, true]);
    await expectEnabled(["books"], [true, false, true, true, true, true]);
    shared = true;
    await expectEnabled(["books"], [true, false, false, false, false, false]);
  });

  test("a user who can only read sees no disabled control, and can export", async () => {
    const grants = [{ tenants: ["default"], rights: ["RIGHT_READ"] }];
    server.identity = { requiresAuthentication: true, principal: "Anna", grants };
    await openIncident();
    await page.getByText("You cannot comment. You need the write permission").waitFor();
    await button("Export").waitFor();
    expect(await page.locator("main :is(button, input, textarea):disabled").count()).toBe(0);
    expect(await button(/^(Acknowledge|Assign|Silence|Resolve|Merge|Detach|Noise)/).count()).toBe(
      0,
    );
  });

  test("a service narrows the list", async () => {
    await page.goto(`${server.url}/incidents`);
    await page.getByRole("combobox", { name: "Service" }).selectOption("risk-check");
    await page.getByRole("heading", { name: "Open" }).waitFor({ state: "detached" });
    await page.getByRole("link", { name: /traffic down to 3\/s/ }).click();
    await header()
      .getByText(/^Resolved .* lasted 20 min/)
      .waitFor();
  });

  test("Alerts lists a firing rule once and no incident, and j opens a rule", async () => {
    await page.goto(`${server.url}/alerts`);
    const list = page.getByRole("region", { name: "List of alerts" });
    await list.getByText("SlowPosting").waitFor();
    expect(await list.getByRole("button", { name: /^(?!Silence)/ }).count()).toBe(3);
    expect(await list.getByRole("link").count()).toBe(0);
    await page.keyboard.press("j");
    await page.waitForURL(/rule=orders\/SlowPosting/);
  });

  test("service and operation charts show the baseline only if one is trained", async () => {
    allowStatus(404);
    await page.goto(`${server.url}/services/ledger`);
    await page.locator("footer").getByText("baseline").waitFor();
    await page.getByRole("link", { name: "Charts of Posting/PostExecution" }).click();
    await page.getByRole("heading", { name: "Posting/PostExecution" }).waitFor();
    await button("Create alert").first().click();
    expect(await page.getByRole("textbox", { name: /^Query in/ }).inputValue()).toContain(
      'span_name="Posting/PostExecution"',
    );
    server.failures.set("/api/heliograph/v1/DetectionService/GetExpectation", {
      status: 404,
      body: { error: { message: "no such call" } },
    });
    await page.reload();
    await page.getByRole("region", { name: "Operations" }).getByRole("link").first().waitFor();
    expect(await page.locator("footer").getByText("baseline").count()).toBe(0);
  });

  test("the banner has the title and the cause, and both it and the page show a recovery", async () => {
    let end: string | undefined;
    await page.route(/DetectionService\/(ListIncidents|GetIncident)$/, async (route) => {
      const json = await (await route.fetch()).json();
      const incident = json.incident ?? json.incidents[0];
      const endUnixNano = end && String(BigInt(incident.startUnixNano) + BigInt(end));
      const label = { verdict: "VERDICT_PROBLEM", source: "SOURCE_RULE" };
      Object.assign(
        incident,
        { worstFinding: 1, endUnixNano, label },
        end && { state: "STATE_RECOVERED" },
      );
      await route.fulfill({ json });
    });
    await page.goto(`${server.url}/map`);
    await banner()
      .getByText(/^The likely root cause is/)
      .waitFor();

    end = String(6 * 60e9);
    await page.reload();
    await banner()
      .getByText(/^recovered at/)
      .click();
    await header()
      .getByText(/^Recovered .*, lasted 6 min/)
      .waitFor();
    await page.getByRole("img", { name: /Typical latency over time/ }).waitFor();
    await page.getByText("A rule that fired for the same service marked this as problem").waitFor();
  });

  test("values within the baseline are not shown as a fault while the incident is open", async () => {
    await page.route(/DetectionService\/(ListIncidents|GetIncident)$/, async (route) => {
      const json = await (await route.fetch()).json();
      const incident = json.incident ?? json.incidents[0];
      const [ended, normal] = incident.findings;
      incident.state = "STATE_RECOVERING";
      ended.endUnixNano = String(BigInt(ended.startUnixNano) + 60_000_000_000n);
      Object.assign(normal, { seen: 0.001, withinBaseline: true });
      await route.fulfill({ json });
    });
    await page.goto(`${server.url}/map`);
    await banner()
      .getByText(/^recovering/)
      .click();
    await header().getByText("More calls must confirm the recovery").waitFor();
    await button(/NewOrderSingle now within the baseline/).waitFor();
    expect(await page.locator('[aria-label="Affected operations"] b.errorText').count()).toBe(0);
  });

  test("the banner follows the server's ranking", async () => {
    await page.route(/DetectionService\/ListIncidents$/, async (route) => {
      const json = await (await route.fetch()).json();
      const alerts = ["Orders critical", "Orders warning", "Logins warning"].map((id) => {
        const [slo, severity] = id.split(" ");
        return {
          ...json.incidents[1],
          id,
          title: id,
          rule: { name: `SLO: ${slo}`, labels: { slo, severity } },
        };
      });
      const ranked = [json.incidents[0], ...alerts];
      const incidents = route.request().postDataJSON().byImpact ? ranked : ranked.toReversed();
      await route.fulfill({ json: { incidents, total: incidents.length } });
    });
    await page.goto(`${server.url}/map`);
    const lines = page.getByRole("region", { name: "Open incidents" }).getByRole("link");
    await expect
      .poll(() => lines.allTextContents())
      .toEqual([
        expect.stringContaining("Posting/PostExecution"),
        expect.stringContaining("Orders critical"),
        expect.stringContaining("Orders warning"),
        "1 more",
      ]);
  });

  test("many findings are collapsed, but every affected service is listed", async () => {
    await page.route(/DetectionService\/GetIncident$/, async (route) => {
      const json = await (await route.fetch()).json();
      json.incident.findings.unshift(...Array(9).fill(json.incident.findings[0]));
      await route.fulfill({ json });
    });
    await page.goto(`${server.url}/incidents/ledger-1`);
    await button(/^order-router/).waitFor();
    expect(await button(/Posting\/PostExecution/).count()).toBe(6);
    await button("Show 4 more").click();
    expect(await button(/Posting\/PostExecution/).count()).toBe(10);
  });

  test("a finding of an instance names it, and is charted with its query", async () => {
    await page.route(/DetectionService\/GetIncident$/, async (route) => {
      const json = await (await route.fetch()).json();
      Object.assign(json.incident.findings[0], {
        signal: "DETECTED_SIGNAL_INSTANCE_DURATION",
        operation: "",
        subject: "ledger-3",
        query: "histogram_quantile(0.99, sum by (job) (rate(ledger_post_duration_seconds[5m])))",
      });
      await route.fulfill({ json });
    });
    await page.goto(`${server.url}/incidents/ledger-1`);
    await button(/ledger-3.*instance latency.*41 ms/).waitFor();
    await page
      .getByRole("img", { name: /Instance latency over time/ })
      .locator("canvas")
      .waitFor();
  });

  test("the calendar takes days from a file and from the form, and stores them on Save", async () => {
    await page.goto(`${server.url}/detection`);
    await button("Calendar").click();
    await page
      .getByLabel("iCalendar file")
      .setInputFiles({
        name: "nyse.ics",
        mimeType: "text/calendar",
        buffer: Buffer.from("Thanksgiving"),
      });
    await page.getByText("observances were skipped: 2").waitFor();
    await button("Add a day").click();
    await page.getByLabel("Date of day 2").fill("2026-11-27");
    await page.getByLabel("Closed from of day 2").fill("13:00");
    await button("Save").click();
    await page.getByRole("dialog").waitFor({ state: "detached" });

    await button("Calendar").click();
    expect(await page.getByLabel("Time zone", { exact: true }).inputValue()).toBe(
      "America/New_York",
    );
    expect(await page.getByLabel("Name of day 1").inputValue()).toBe("Thanksgiving");
    await button("Remove day 1").click();
    expect(await page.getByLabel("Closed from of day 1").inputValue()).toBe("13:00");
    await button("Cancel").click();
  });

  test("a missing incident is reported as not found", async () => {
    allowStatus(404);
    await page.goto(`${server.url}/incidents/nothing`);
    await page.getByText("Incident not found").waitFor();
  });

  test("rules are listed even if incidents cannot be", async () => {
    allowStatus(404);
    server.failures.set("/api/heliograph/v1/DetectionService/ListIncidents", {
      status: 404,
      body: { error: { message: "no such call" } },
    });
    await page.goto(`${server.url}/alerts`);
    await page.getByRole("region", { name: "List of alerts" }).getByText("SlowPosting").waitFor();
  });
});
