import type { Page, Request } from "playwright-core";

/*
 * If a page reads a `no-store` response as a stream, Chromium sometimes reports ERR_ABORTED and
 * discards the body, although the page has read all of it. The page therefore keeps a copy of each
 * stream that reaches its end. See https://github.com/microsoft/playwright/issues/42742.
 */

interface Copies {
  /** By the request's URL and body. */
  streamCopies?: Map<string, string>;
}

const prepared = new WeakSet<Page>();

/** Applies to the documents that the tab opens from now on. */
export async function copyStreams(page: Page): Promise<void> {
  if (!prepared.has(page)) {
    prepared.add(page);
    await page.addInitScript(wrapFetch);
  }
}

/** The body of a streamed response, or undefined if the page did not receive its end. */
export function streamCopy(page: Page, request: Request): Promise<string | undefined> {
  return page.evaluate(
    (key) => (globalThis as Copies).streamCopies?.get(key),
    `${request.url()} ${request.postData() ?? ""}`,
  );
}

/** Runs in the browser. */
function wrapFetch(): void {
  const [copies, original] = [new Map<string, string>(), globalThis.fetch];
  (globalThis as Copies).streamCopies = copies;
  globalThis.fetch = async (input, init) => {
    const response = await original(input, init);
    if (response.headers.get("content-type")?.includes("ndjson")) {
      const key = `${response.url} ${typeof init?.body === "string" ? init.body : ""}`;
      const copy = response.clone().text();
      copy.then((text) => copies.set(key, text)).catch(() => undefined);
    }
    return response;
  };
}
