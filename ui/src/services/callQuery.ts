import { quoted, spanCondition } from "../query/traceql";
import { quoteIfNeeded } from "../query/syntax";
import type { MapNode } from "./graph";

/** What callers name an answering party by that sends no spans itself, in the order of the service graph. */
const PEER_KEYS = [
  "service.peer.name",
  "peer.service",
  "messaging.destination.name",
  "messaging.system",
  "db.system.name",
  "db.system",
  "server.address",
  "net.peer.name",
];

const ofService = (name: string) => spanCondition(`service:${quoteIfNeeded(name)}`, "short");

/** The spans that call `to` from `from`, or, where both send spans, that answer. */
export function callQuery(from: MapNode, to: MapNode): string {
  if (from.type === "service" && to.type === "service") {
    return `{ ${ofService(from.name)} } > { ${ofService(to.name)} }`;
  }
  const [service, peer] = from.type === "service" ? [from, to] : [to, from];
  return `{ ${ofService(service.name)} && (${PEER_KEYS.map((key) => `span.${key} = ${quoted(peer.name)}`).join(" || ")}) }`;
}
