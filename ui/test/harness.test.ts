import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from "vitest";
import { errorJson, FixtureServer } from "./fixture/server";
import { FixtureStore } from "./fixture/store";
import { DIST, hasChromium, openBrowser, type OpenBrowser } from "./support/browser";
import { allowStatus } from "./support/console";
import { saveFailure, serverLogs } from "./support/failures";
import { checkRejections, expectRejection } from "./support/rejections";
import { Walk } from "./walk/Walk";

const PATH = "/api/heliograph/v1/TraceService/SearchTraces";

describe.skipIf(!hasChromium)("the harness", () => {
  let server: FixtureServer;
  let browser: OpenBrowser;

  beforeAll(async () => {
    server = await FixtureServer.start(new FixtureStore(), DIST);
    browser = await openBrowser();
  });
  afterAll(async () => {
    await browser?.close();
    await server?.close();
  });

  async function send(body: string, status = 400) {
    server.failures.set(PATH, { status, body: errorJson(status, "limit: too high") });
    const page = await browser.blankTab();
    await page.goto(`${server.url}/favicon.svg`);
    await Promise.all([
      page.waitForResponse(`**${PATH}`),
      page.evaluate(
        ([path, text]) => void fetch(path, { method: "POST", body: text }),
        [PATH, body],
      ),
    ]);
  }

  test.fails("an invalid request fails a test that has no assertion about it", () => send("limit"));

  test("an invalid request passes only if the test has declared it", async () => {
    expectRejection(/SearchTraces limit/);
    await send("limit");
    expect(checkRejections).not.toThrow();

    expectRejection(/SearchTraces limit/);
    await send("filter");
    expect(checkRejections).toThrow("rejected requests of the UI");

    expectRejection(/SearchTraces limit/);
    expect(checkRejections).toThrow("did not occur");
  });

  test.fails("a console error fails a test, although it allows an HTTP status", async () => {
    allowStatus(404);
    const page = await browser.blankTab();
    await Promise.all([page.waitForEvent("console"), page.evaluate(() => console.error("404"))]);
  });

  test.each([1, 2])("test %i finds no page, cookie, storage or document of another", async () => {
    expect(browser.context.pages().map((one) => one.url())).toEqual(["about:blank"]);
    expect(server.documents.newest("dashboard")).toEqual([]);
    const page = await browser.blankTab();
    await page.goto(`${server.url}/favicon.svg`);
    expect(await page.evaluate(() => [document.cookie, localStorage.length])).toEqual(["", 0]);

    await page.evaluate(() => localStorage.setItem("left", (document.cookie = "left=over")));
    await browser.context.newPage();
    server.documents.put("dashboard", "left", {});
  });

  test("a failure keeps the screenshot, the URL, the requests and the server logs", async () => {
    allowStatus(503);
    await send("limit", 503);
    const log = join(tmpdir(), `heliograph-shared-${process.pid}.log`);
    writeFileSync(log, "shared output");
    vi.stubEnv("TEST_SERVER_LOG", log);
    serverLogs.set(1, () => "own output");
    const [page] = browser.context.pages();
    await page.goto(`${server.url}/file`);

    const directory = await saveFailure("harness: example", [page]);
    onTestFinished(() => {
      vi.unstubAllEnvs();
      serverLogs.delete(1);
      [directory, log].forEach((path) => rmSync(path, { recursive: true }));
    });

    const read = (file: string) => readFileSync(join(directory, file), "latin1");
    expect(read("page-1.png").slice(1, 4)).toBe("PNG");
    expect(read("urls.txt")).toBe(`${server.url}/file\n`);
    expect(read("requests.txt")).toMatch(/POST .*SearchTraces \[.* after \d+ ms\] limit/);
    expect([read("server-shared.log"), read("server-1.log")]).toEqual([
      "shared output",
      "own output\n",
    ]);
  });

  test("the walk follows links, and reports each kind of problem with its steps", async () => {
    const pages: Record<string, string> = {
      "/": ["empty", "alert", "value", "button"]
        .map((one) => `<a href=/${one}>${one}</a>`)
        .join(" "),
      "/empty": "<h1>Empty</h1>",
      "/alert": "<p role=alert>No space left</p>",
      "/value": "NaN ms",
      "/button": "<button onclick='missing()'>Go</button>",
    };
    const page = await browser.blankTab();
    await page.route(`${server.url}/**`, (route) => {
      const content = pages[new URL(route.request().url()).pathname];
      const body = `<nav><a href=/>Home</a></nav><main>${content}</main>`;
      return route.fulfill({ contentType: "text/html", body });
    });
    await page.clock.setFixedTime(0);
    const walk = new Walk(page, "1");
    await walk.run([`${server.url}/`], 0, 2);
    expect([...walk.problems.keys()].sort()).toEqual([
      "broken value: NaN ms",
      "console error: ReferenceError: missing is not defined",
      "dead end: the page has no content",
      "error message: No space left",
    ]);
    expect([...walk.problems.values()].join()).toContain('click button "Go"');
  });
});
