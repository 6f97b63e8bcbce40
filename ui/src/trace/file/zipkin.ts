import type { KeyValueJson } from "../../api/generated/opentelemetry/proto/common/v1/common_pb";
import {
  KINDS,
  scopePool,
  spanIdOf,
  STATUS_ERROR,
  stringAttribute,
  traceIdOf,
  type FileSpan,
  type OtlpSpan,
} from "./fileSpan";
import { isObject, nanosOfMicros, objectOf, objectsOf, textOf, type JsonObject } from "./json";
import { TIMESTAMP_MISSING } from "./timed";

const INTERNAL = 1;
const SCOPE_TAGS = new Set(["otel.scope.name", "otel.scope.version"]);

/** Whether this is a list of spans in Zipkin's version 2, or a list of such lists. */
export function isZipkin(value: unknown): value is readonly unknown[] {
  return (
    Array.isArray(value) &&
    value.length > 0 &&
    value.every((one) => isZipkinSpan(one) || (Array.isArray(one) && one.every(isZipkinSpan)))
  );
}

/** Whether this is one span, as Brave writes it to its log where it knows no server. */
export function isZipkinSpan(value: unknown): boolean {
  return isObject(value) && "traceId" in value && "id" in value;
}

/** The same translation as the receiver's, docs/format/zipkin-mapping.md. */
export function readZipkin(value: readonly unknown[]): FileSpan[] {
  const scopes = scopePool();
  const resources = new Map<string, KeyValueJson[]>();
  return objectsOf(value.flat()).map((span) => {
    const service = textOf(objectOf(span.localEndpoint).serviceName);
    const resource =
      resources.get(service) ?? (service === "" ? [] : [stringAttribute("service.name", service)]);
    resources.set(service, resource);
    const tags = objectOf(span.tags);
    return {
      resource,
      scope: scopes(textOf(tags["otel.scope.name"]), textOf(tags["otel.scope.version"])),
      span: readSpan(span),
    };
  });
}

function readSpan(json: JsonObject): OtlpSpan {
  const tags = Object.entries(objectOf(json.tags)).map(
    ([key, value]) => [key, textOf(value)] as const,
  );
  const events = objectsOf(json.annotations).map((one) => ({
    timeUnixNano: String(nanosOfMicros(one.timestamp)),
    name: textOf(one.value),
    attributes: [],
  }));
  const isTimed = nanosOfMicros(json.timestamp) > 0n;
  const start = isTimed
    ? nanosOfMicros(json.timestamp)
    : firstOf(events.map((one) => BigInt(one.timeUnixNano)));
  const kind = KINDS.indexOf(textOf(json.kind) as (typeof KINDS)[number]);
  return {
    traceId: traceIdOf(json.traceId),
    spanId: spanIdOf(json.id),
    parentSpanId: spanIdOf(json.parentId),
    name: textOf(json.name),
    kind: kind < 0 ? INTERNAL : kind,
    startTimeUnixNano: String(start),
    endTimeUnixNano: String(start + nanosOfMicros(json.duration)),
    attributes: [
      ...tags
        .filter(([key]) => !SCOPE_TAGS.has(key) && key !== "otel.status_code")
        .map(([key, value]) => stringAttribute(key, value)),
      ...endpointAttributes(objectOf(json.localEndpoint), "network.local"),
      ...endpointAttributes(objectOf(json.remoteEndpoint), "network.peer"),
      ...(isTimed ? [] : [{ key: TIMESTAMP_MISSING, value: { boolValue: true } }]),
      ...(json.shared === true ? [{ key: "zipkin.shared", value: { boolValue: true } }] : []),
    ],
    events,
    links: [],
    status: statusOf(new Map(tags)),
  };
}

function firstOf(times: readonly bigint[]): bigint {
  return times.reduce((first, one) => (first === 0n || one < first ? one : first), 0n);
}

function endpointAttributes(
  { serviceName, ipv4, ipv6, port }: JsonObject,
  prefix: string,
): KeyValueJson[] {
  const address = textOf(ipv4 ?? ipv6);
  return [
    ...(prefix === "network.peer" && textOf(serviceName) !== ""
      ? [stringAttribute("peer.service", textOf(serviceName))]
      : []),
    ...(address === "" ? [] : [stringAttribute(`${prefix}.address`, address)]),
    ...(typeof port === "number"
      ? [{ key: `${prefix}.port`, value: { intValue: String(port) } }]
      : []),
  ];
}

function statusOf(tags: ReadonlyMap<string, string>): OtlpSpan["status"] {
  const error = tags.get("error");
  const failed =
    tags.get("otel.status_code") === "ERROR" || (error !== undefined && error !== "false");
  return failed
    ? { code: STATUS_ERROR, message: error === "true" ? "" : (error ?? "") }
    : { code: tags.get("otel.status_code") === "OK" ? 1 : 0 };
}
