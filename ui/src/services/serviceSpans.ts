import type { ServiceFigures } from "../api/red";
import { quoteIfNeeded } from "../query/syntax";
import { spanCondition } from "../query/traceql";

/** Describes the spans that are a service's requests. */
export type RequestSpans = Pick<
  ServiceFigures,
  "requestKinds" | "requestsAreRoots" | "isJob" | "requestOperations"
>;

/** The namesakes that a plain name stands for, such as `shop/api` and `billing/api` for `api`. */
export function namesakesOf(service: string, names: readonly string[]): string[] {
  return names.includes(service) ? [] : names.filter((name) => name.endsWith(`/${service}`));
}

/** The TraceQL condition for a service's spans, or only for its requests if they are given. */
export function serviceCondition(service: string, requests?: RequestSpans): string {
  const own = spanCondition(`service:${quoteIfNeeded(service, service === "")}`, "short");
  if (requests === undefined) {
    return own;
  }
  const kinds = requests.requestKinds.map((kind) => `kind = ${kind}`).join(" || ");
  const names = (requests.requestOperations ?? []).map((name) => `name = ${JSON.stringify(name)}`);
  const named = names.length > 0 ? ` && (${names.join(" || ")})` : "";
  return `${own} && (${kinds})${named}${requests.requestsAreRoots ? " && span:parentID = nil" : ""}`;
}

/** The values of `service.name` that a name can stand for: `shop/api` and `api` for `shop/api`. */
export function plainNamesOf(service: string): string[] {
  return service.split("/").map((_, index, parts) => parts.slice(index).join("/"));
}
