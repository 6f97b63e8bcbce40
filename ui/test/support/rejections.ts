import type { BrowserContext, Request } from "playwright-core";
import { expect } from "vitest";

/** Invalid argument, and the Prometheus API's status for a query that cannot be executed. */
export const INVALID = new Set([400, 422]);

interface Expectation {
  readonly request: RegExp;
  isMet: boolean;
}

/** Those of the running test. */
let expectations: Expectation[] = [];
const unexpected: { readonly request: string; response?: string }[] = [];

/**
 * Declares that the running test sends an invalid request on purpose. The test fails if the server
 * rejects no such request.
 *
 * @param request matches the URL, followed by a space and the body
 */
export function expectRejection(request: RegExp): void {
  expectations.push({ request, isMet: false });
}

/** Records the requests of a browser that the server rejects as invalid. */
export function watchRejections(context: BrowserContext): void {
  // A response can arrive during the next test, so it is judged by the test that sent the request.
  const expectationsOf = new WeakMap<Request, Expectation[]>();
  context.on("request", (request) => expectationsOf.set(request, expectations));
  context.on("response", (response) => {
    if (!INVALID.has(response.status())) {
      return;
    }
    const sent = response.request();
    const request = `${sent.url()} ${sent.postData() ?? ""}`;
    const met = expectationsOf.get(sent)?.filter((one) => one.request.test(request)) ?? [];
    met.forEach((one) => (one.isMet = true));
    if (met.length === 0) {
      const rejection: (typeof unexpected)[number] = { request };
      unexpected.push(rejection);
      // The body is gone if the page has navigated away.
      response.text().then(
        (text) => (rejection.response = text),
        () => {},
      );
    }
  });
}

/** Fails if a request was rejected unexpectedly since the last call, or an expected one was not. */
export function checkRejections(): void {
  const missing = expectations.filter((one) => !one.isMet).map((one) => one.request);
  expectations = [];
  expect(unexpected.splice(0), "the server rejected requests of the UI as invalid").toEqual([]);
  expect(missing, "the test expects rejections that did not occur").toEqual([]);
}
