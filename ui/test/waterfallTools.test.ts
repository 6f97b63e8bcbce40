import type { Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, beforeEach, describe, test } from "vitest";
import { joined, orders } from "./data/orders";
import { spanIdOf } from "./data/otlp";
import { tickToTrade } from "./data/tickToTrade";
import { openBrowser, type OpenBrowser } from "./support/browser";
import { holdBack, settle } from "./support/busy";
import { drawnText, recordDrawnText } from "./support/drawnText";
import { expect } from "./support/expect";
import { violations } from "./support/pageCheck";
import { outOfReach } from "./support/reach";
import { hasTenants, Tenant } from "./support/tenant";

const TICK_TRACE = "7".repeat(32);
const SETTLED = "8".repeat(32);
const GET_SPANS = "**/TraceService/GetSpans";

/** The examples of docs/ui.md. */
describe.skipIf(!hasTenants)("the tools of the waterfall", () => {
  const tenant = new Tenant();
  let browser: OpenBrowser;
  let page: Page;

  beforeAll(async () => {
    await tenant.send(
      joined([orders(10), tickToTrade(TICK_TRACE, false), tickToTrade(SETTLED, true)]),
    );
    browser = await openBrowser({ width: 1440, height: 900 });
    await recordDrawnText(browser.context);
  });
  beforeEach(async () => {
    page = await tenant.tabOf(browser);
  });
  afterEach(() => tenant.deleteAll("attribute-link"));
  afterAll(() => browser?.close());

  const open = async (query = "", traceId = TICK_TRACE) => {
    await page.goto(`${tenant.url}/trace/${traceId}${query}`);
    await page.waitForSelector("[role=row]");
  };
  const reload = async () => {
    await page.reload();
    await page.waitForSelector("[role=row]");
  };
  const row = (name: string | RegExp) => page.getByRole("row", { name });
  const selected = () =>
    page.locator("[aria-selected=true] [role=gridcell]").getAttribute("aria-label");
  const panel = () => page.getByRole("complementary", { name: "Span details" });
  const ruler = () => page.getByTitle("Drag to zoom");
  const widthOf = async (locator = ruler()) => Math.round((await locator.boundingBox())!.width);
  const button = (name: string) => page.getByRole("button", { name, exact: true });
  const press = async (...keys: string[]) => {
    for (const key of keys) {
      await page.keyboard.press(key);
    }
  };
  /** The point of the first row at a time of the 9 µs. */
  const pointAt = async (nanos: number) => {
    const { x, width } = (await ruler().boundingBox())!;
    const { y } = (await row("tick-to-trade").boundingBox())!;
    return [x + 6 + ((width - 12) * nanos) / 9_000, y + 11] as const;
  };

  test("the timeline is the widest part; panes resize by pointer and key, keep their sizes, and reset", async () => {
    await open();
    await expect
      .poll(() => widthOf())
      .toBeGreaterThan((await widthOf(page.getByRole("main"))) / 2 - 10);
    const names = page.getByRole("separator", { name: "Width of the names" });
    const { x, y } = (await names.boundingBox())!;
    await page.mouse.move(x, y + 300);
    await page.mouse.down();
    await page.mouse.move(x - 20, y + 300, { steps: 2 });
    await page.mouse.up();
    await expect.poll(() => names.boundingBox().then((box) => Math.round(box!.x - x))).toBe(-20);
    await page.getByRole("separator", { name: "Size of the span details" }).press("ArrowLeft");
    await expect.poll(() => widthOf(panel())).toBeGreaterThan(360);
    await settle(page);
    const sizes = async () => [await widthOf(), await widthOf(panel())];
    const chosen = await sizes();
    await reload();
    await expect.poll(sizes).toEqual(chosen);
    await page.getByRole("separator", { name: "Size of the span details" }).dblclick();
    await expect.poll(() => widthOf(panel())).toBe(328);
  });

  test("the details move below the trace, and stay there", async () => {
    await open();
    await button("View").press("Enter");
    await page.getByLabel("Details below the trace").press("Space");
    await reload();
    await expect.poll(() => widthOf()).toBeGreaterThan(900);
    await expect.poll(() => widthOf(panel())).toBe(await widthOf(page.getByRole("main")));
  });

  test("events are named on their bar, read under the pointer, and measured with two clicks", async () => {
    await open();
    await row(/tick-to-trade.*2 events/).waitFor();
    await expect
      .poll(() => drawnText(page))
      .toEqual(expect.arrayContaining(["nic rx", "nic tx", "model scored"]));
    await page.mouse.move(...(await pointAt(40)));
    await expect(page.locator("[data-mark-card]")).toHaveText("+40 nsnic rx queue=3");
    await page.mouse.click(...(await pointAt(40)));
    await page.keyboard.down("Shift");
    await page.mouse.click(...(await pointAt(8_950)));
    await page.keyboard.up("Shift");
    await page.waitForURL(/m=40-8950.*event=1|event=1.*m=40-8950/);
    await reload();
    await ruler().getByText("nic rx → nic tx Δ 8.910 µs").waitFor();
    await page.getByLabel("Selected event").getByText("queue").waitFor();
  });

  test("keys and buttons step through the events of all spans, and measure between them", async () => {
    await open();
    await row(/tick-to-trade.*2 events/).waitFor();
    await press("v", "v", "m", "v");
    await page.getByLabel("Selected event").getByText("model scored").waitFor();
    await expect.poll(selected).toContain("signal");
    await button("Measure to here").press("Enter");
    await ruler().getByText("model scored → nic tx Δ 4.950 µs").waitFor();
    await button("Previous event").press("Enter");
    await page.getByLabel("Selected event").getByText("nic tx").waitFor();
    await panel()
      .getByRole("button", { name: /^\+40 ns nic rx/ })
      .press("Enter");
    await page.getByLabel("Selected event").getByText("1 of 2").waitFor();
  });

  test("log records are rows in order of time, and a link opens at the selected one", async () => {
    await open();
    await press("l");
    await row("WARN").waitFor();
    const labels = () =>
      page
        .getByRole("gridcell")
        .evaluateAll((cells) => cells.map((cell) => cell.ariaLabel?.split(",")[0]));
    await expect
      .poll(labels)
      .toEqual([
        "strategy tick-to-trade",
        "decode",
        "book update",
        "INFO spread is 2 ticks",
        "signal",
        "WARN position is near its limit",
        "encode",
      ]);
    await press("End", "ArrowUp");
    await page.waitForURL(/record=/);
    await reload();
    await page.getByLabel("Selected log record").getByText("XLON").waitFor();
    await expect.poll(selected).toContain("position is near");
  });

  test("any attribute becomes a column, from the details or the menu", async () => {
    await open();
    await button("Column order.id").press("Enter");
    await button("View").press("Enter");
    await page.getByLabel("Attribute as a column").fill("bytes");
    await press("Enter", "Escape");
    await page.waitForURL(/cols=self.*order\.id.*bytes/);
    await reload();
    await row(/encode.*bytes 212/).waitFor();
    expect(await drawnText(page)).toEqual(expect.arrayContaining(["A/7 & b", "96", "212"]));
    await button("Remove the column bytes").press("Enter");
    await page.waitForURL((url) => url.searchParams.get("cols") === "self,.order.id");
  });

  test("a value that is not loaded does not look absent", async () => {
    await page.route(GET_SPANS, (route) =>
      route.fulfill({ json: { statistics: { complete: false } } }),
    );
    const release = await holdBack(page, GET_SPANS);
    await open("?cols=.bytes");
    await row(/book update.*bytes …/).waitFor();
    release();
    await row(/book update.*bytes not available/).waitFor();
    await button("Side panel").click();
    await page.locator("footer").getByText("Partial").waitFor();
  });

  test("the wall clock shows nanoseconds on the ruler, in columns and for events", async () => {
    await open("?cols=start&logs=rows");
    await press("c");
    await expect.poll(() => drawnText(page)).toContain("09:31:02.118206577");
    await row(/decode.*Start 09:31:02\.118204497/).waitFor();
    await ruler().getByText("09:31:02.118210", { exact: true }).waitFor();
    await panel().getByText("09:31:02.118213327").waitFor();
    await page.waitForURL(/clock=wall/);
  });

  test("an idle hour is folded, and the spans on both sides can be read", async () => {
    await open("", SETTLED);
    await button("Fold gaps").press("Enter");
    await page.waitForURL(/gaps=fold/);
    await reload();
    await ruler().getByText("1 h idle").waitFor();
    await ruler().getByText("5 µs", { exact: true }).waitFor();
    await expect.poll(() => drawnText(page)).toContain("nic rx");
    await press("End");
    await panel()
      .getByText(/^Starts 1 h.* after its parent ended/)
      .waitFor();
  });

  test("no label of the ruler is clipped or overlaps another", async () => {
    for (const [width, query] of [
      [1440, ""],
      [1190, "?clock=wall"],
      [390, "?clock=wall&gaps=fold"],
    ] as const) {
      await page.setViewportSize({ width, height: 844 });
      await open(query, SETTLED);
      await settle(page);
      const edges = await ruler().evaluate((element) => {
        const texts = [...element.querySelectorAll("[data-place]")].map((label) => {
          const range = document.createRange();
          range.selectNodeContents(label);
          return range.getBoundingClientRect();
        });
        const { left, right } = element.getBoundingClientRect();
        return [
          left,
          ...texts.sort((a, b) => a.left - b.left).flatMap((one) => [one.left, one.right]),
          right,
        ];
      });
      expect(edges.length).toBeGreaterThan(2);
      expect(edges).toEqual([...edges].sort((a, b) => a - b));
    }
  });

  test("zooming draws the timeline again, but not the names", async () => {
    await open();
    await row(/tick-to-trade.*2 events/).waitFor();
    await page.getByRole("tab", { name: /^Logs \d/ }).waitFor();
    await settle(page);
    const before = (await drawnText(page)).length;
    await press("w");
    await settle(page);
    const drawn = (await drawnText(page)).slice(before);
    expect(drawn).toContain("3.80 µs");
    expect(drawn).not.toContain("signal");
  });

  test("Find takes a duration", async () => {
    await open();
    await press("f");
    await page.keyboard.type("<=360ns");
    await page.getByRole("search").getByText(/\b1\b/).waitFor();
    await press("Enter");
    await expect.poll(selected).toContain("decode");
  });

  test("only http and https values are links", async () => {
    await open();
    const link = panel().getByRole("link", { name: "https://wiki.example/ticks", exact: true });
    await expect(link).toHaveAttribute("rel", "noreferrer");
    await panel().getByText("javascript:alert(1)").waitFor();
    await expect(page.locator("a[href^=javascript]")).toHaveCount(0);
  });

  test("a link from an attribute is added, changed and deleted", async () => {
    await open();
    await button("Links of order.id").press("Enter");
    await page.getByLabel("Title").fill("Order book");
    await page.getByLabel("URL").fill("javascript:alert(${value})");
    await page.getByText("must start with http").waitFor();
    await expect(button("Add the link")).toBeDisabled();
    await page.getByLabel("URL").fill("https://oms.example/orders/${value}");
    expect(await violations(page, {})).toEqual([]);
    await press("Enter");
    const link = panel().getByRole("link", { name: "Order book" });
    await link.waitFor();
    await reload();
    await expect(link).toHaveAttribute("href", "https://oms.example/orders/A%2F7%20%26%20b");
    await button("Links of order.id").press("Enter");
    await button("Edit Order book").press("Enter");
    await page.getByLabel("URL").fill("https://oms.example/?span=${spanId}");
    await press("Enter");
    await expect(link).toHaveAttribute("href", `https://oms.example/?span=${spanIdOf(1)}`);
    await button("Links of order.id").press("Enter");
    await button("Delete Order book").press("Enter");
    await expect.poll(() => tenant.documents("attribute-link")).toEqual([]);
  });

  test("a stored link with an unsafe scheme or a wrong type does not open", async () => {
    const put = (title: string, url: unknown) =>
      tenant.put("attribute-link", title, { title, attribute: "order.id", url });
    await put("script", "javascript:alert(1)");
    await put("number", 7);
    await put("safe", "https://oms.example/");
    await open();
    await panel().getByRole("link", { name: "safe", exact: true }).waitFor();
    await expect(panel().getByRole("link", { name: /^(script|number)$/ })).toHaveCount(0);
  });

  test("a failed result opens at its failed span", async () => {
    await page.goto(`${tenant.url}/traces`);
    await page
      .locator("[data-trace]")
      .filter({ has: page.getByLabel("errors") })
      .nth(0)
      .click();
    await expect.poll(selected).toContain(" error,");
  });

  test("on a phone, the details open below the rows, and two fingers zoom", async () => {
    await page.setViewportSize({ width: 390, height: 844 });
    await open();
    await row("signal").click();
    await settle(page);
    const [rows, details] = [await row("signal").boundingBox(), await panel().boundingBox()];
    expect(rows!.y + rows!.height).toBeLessThanOrEqual(details!.y);
    expect(await outOfReach(page)).toEqual([]);
    const session = await browser.context.newCDPSession(page);
    const touch = (type: "touchStart" | "touchMove" | "touchEnd", ...xs: number[]) =>
      session.send("Input.dispatchTouchEvent", {
        type,
        touchPoints: xs.map((x, id) => ({ x, y: rows!.y, id })),
      });
    await touch("touchStart", 260, 300);
    await touch("touchMove", 260, 340);
    await touch("touchEnd");
    await session.detach();
    await page.waitForURL(/[?&]z=/);
    const [start, end] = new URL(page.url()).searchParams.get("z")!.split("-").map(Number);
    expect(end - start).toBeCloseTo(4_500, -1);
  });

  test("a closed menu returns the focus to its button, unless another control has it", async () => {
    await open();
    const menu = page.getByRole("dialog", { name: "View" });
    const openMenu = async () => {
      await button("View").press("Enter");
      await menu.locator(":focus").waitFor();
    };
    // The focus returns in a timer, which runs before this one.
    const closeMenu = async () => {
      await press("Escape");
      await menu.waitFor({ state: "detached" });
      await page.evaluate(() => new Promise((done) => setTimeout(done)));
    };
    const hasFocus = (name: string) =>
      button(name).evaluate((one) => one === document.activeElement);

    await openMenu();
    await closeMenu();
    await expect.poll(() => hasFocus("View")).toBe(true);

    await openMenu();
    // Like input on a busy page, the observer runs before that timer.
    await menu.evaluate((element) => {
      const legend = document.querySelector<HTMLElement>("button[aria-label=Legend]")!;
      const observer = new MutationObserver(() => {
        if (!element.isConnected) {
          observer.disconnect();
          legend.focus();
        }
      });
      observer.observe(document.body, { childList: true, subtree: true });
    });
    await closeMenu();
    await expect.poll(() => hasFocus("Legend")).toBe(true);
  });

  test.each(["dark", "light"] as const)(
    "all tools pass axe in the %s theme",
    async (colorScheme) => {
      await page.emulateMedia({ colorScheme });
      await open("?cols=self,.order.id&logs=rows&gaps=fold&clock=wall&event=1&m=40-8950", SETTLED);
      await page.getByLabel("Selected event").waitFor();
      for (const [menu, text] of [
        ["View", "Columns"],
        ["Legend", "Exemplar"],
      ]) {
        await button(menu).press("Enter");
        await page.getByRole("dialog", { name: menu }).getByText(text).waitFor();
        await settle(page);
        expect(await violations(page, {})).toEqual([]);
        await press("Escape");
      }
    },
  );
});
