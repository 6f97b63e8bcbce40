import { copyFileSync, existsSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import type { BrowserContext, Page, Request } from "playwright-core";

const FAILURES = resolve(import.meta.dirname, "../../test-output/failures");
const BODY_CHARACTERS = 2_000;
/** A page that hangs must not delay the report. */
const SCREENSHOT_MILLIS = 20_000;

/** The output of the running programs that tests have started, by port. */
export const serverLogs = new Map<number, () => string>();
/** Those of the running test. */
const requests = new Map<Request, { readonly sent: Date; outcome: string }>();

export function watchRequests(context: BrowserContext): void {
  const finish = (request: Request, outcome: string) => {
    const entry = requests.get(request);
    if (entry) {
      entry.outcome = `${outcome} after ${Date.now() - entry.sent.getTime()} ms`;
    }
  };
  context.on("request", (one) => requests.set(one, { sent: new Date(), outcome: "pending" }));
  context.on("response", (one) => finish(one.request(), `${one.status()}`));
  context.on("requestfailed", (one) => finish(one, one.failure()?.errorText ?? "failed"));
}

export function forgetRequests(): void {
  requests.clear();
}

/** Saves the pages' screenshots and URLs, the requests and the server logs. @returns their directory */
export async function saveFailure(name: string, pages: readonly Page[]): Promise<string> {
  const directory = join(FAILURES, name.replace(/\W+/g, "-").slice(0, 200));
  rmSync(directory, { recursive: true, force: true });
  mkdirSync(directory, { recursive: true });
  const write = (file: string, lines: string[]) =>
    writeFileSync(join(directory, file), `${lines.join("\n")}\n`);

  write(
    "urls.txt",
    pages.map((page) => page.url()),
  );
  write(
    "requests.txt",
    [...requests].map(([request, { sent, outcome }]) => {
      const body = request.postData()?.slice(0, BODY_CHARACTERS) ?? "";
      return `${sent.toISOString()} ${request.method()} ${request.url()} [${outcome}] ${body}`;
    }),
  );
  serverLogs.forEach((output, port) => write(`server-${port}.log`, [output()]));
  const sharedLog = process.env.TEST_SERVER_LOG;
  if (sharedLog && existsSync(sharedLog)) {
    copyFileSync(sharedLog, join(directory, "server-shared.log"));
  }
  for (const [index, page] of pages.entries()) {
    await page
      .screenshot({ path: join(directory, `page-${index + 1}.png`), timeout: SCREENSHOT_MILLIS })
      .catch((error) => write(`page-${index + 1}.txt`, [`no screenshot: ${error}`]));
  }
  return directory;
}
