import type { HttpClient } from "./http";

/** Allows the states that the server computes in the background. Other responses are at most one period old. */
const MAX_AGE_SECONDS = 40;
/** An SLO is evaluated again at once when its alert fires or resolves. */
const SLO_MAX_AGE_SECONDS = 130;
const PERIOD_NANOS = 10_000_000_000n;

/** The request fields that follow the viewer's clock. */
interface Timed {
  readonly endUnixNano?: string;
  readonly stepNanos?: string;
  readonly range?: { readonly startUnixNano?: string; readonly endUnixNano?: string };
}

/**
 * A client for a page that shows the present to many viewers. The server shares a response only among identical
 * requests, so ranges are widened: viewers at 12:00:03 and 12:00:08 both request the time 12:00:10.
 */
export function sharing(http: HttpClient): HttpClient {
  const call: HttpClient["call"] = (method, request, signal) =>
    allowingAge(http, method).call(method, rounded(request as Timed) as typeof request, signal);
  return Object.create(allowingAge(http), { call: { value: call } });
}

/** A client that accepts recent results of single services and SLOs. */
export function allowingAge(http: HttpClient, method?: string): HttpClient {
  const value = method === "SloService/ListSlos" ? SLO_MAX_AGE_SECONDS : MAX_AGE_SECONDS;
  return Object.create(http, { maxAgeSeconds: { value } });
}

function rounded(request: Timed): Timed {
  const { endUnixNano, range, stepNanos = "0" } = request;
  // Another range would move the steps.
  if (stepNanos !== "0") {
    return request;
  }
  return {
    ...request,
    endUnixNano: floor(endUnixNano, PERIOD_NANOS - 1n),
    range: range && {
      startUnixNano: floor(range.startUnixNano, 0n),
      endUnixNano: floor(range.endUnixNano, PERIOD_NANOS - 1n),
    },
  };
}

function floor(time: string | undefined, addedNanos: bigint): string | undefined {
  return time && String(((BigInt(time) + addedNanos) / PERIOD_NANOS) * PERIOD_NANOS);
}
