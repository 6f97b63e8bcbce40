import { linkOptions } from "@tanstack/react-router";
import type { SharedSearch } from "../app/search";
import { dependencyType } from "./dependencyTypes";
import type { MapNode } from "./graph";
import { serviceCondition } from "./serviceSpans";

/** Selects the spans that name a peer. The server has no condition for the node that holds the overflow. */
export function peerCondition({ spanCondition = "" }: Pick<MapNode, "spanCondition">): string {
  return spanCondition || "kind = client || kind = producer || kind = consumer";
}

/** TraceQL for the spans of the service that name the peer, or the callee's spans if both are services. */
export function callQuery(from: MapNode, to: MapNode): string {
  if (from.type === "service" && to.type === "service") {
    return `{ ${serviceCondition(from.name)} } > { ${serviceCondition(to.name)} }`;
  }
  const [service, peer] = from.type === "service" ? [from, to] : [to, from];
  return `{ ${serviceCondition(service.name)} && (${peerCondition(peer)}) }`;
}

function tracesLink(query: string, shared: SharedSearch) {
  return linkOptions({ to: "/traces", search: { ...shared, q: query, lang: "traceql" } });
}

/** The link to the traces of an edge. */
export function callLink(from: MapNode, to: MapNode, shared: SharedSearch) {
  return tracesLink(callQuery(from, to), shared);
}

/** The link to the traces that call a database, queue or external host. */
export function peerTracesLink(node: Pick<MapNode, "spanCondition">, shared: SharedSearch) {
  return tracesLink(`{ ${peerCondition(node)} }`, shared);
}

/** The link to the page of a service, database, queue or external host. */
export function nodeLink({ type, name }: Pick<MapNode, "type" | "name">, shared: SharedSearch) {
  const path = dependencyType(type)?.path;
  return path === undefined
    ? linkOptions({ to: "/services/$service", params: { service: name }, search: shared })
    : linkOptions({
        to: "/dependencies/$type",
        params: { type: path },
        search: { ...shared, name },
      });
}
