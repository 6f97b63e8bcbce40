import { readdirSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { basename, dirname, join, resolve } from "node:path";
import { expect, test } from "vitest";
import * as conventions from "./generated/conventions";

const ROOT = resolve(import.meta.dirname, "../../..");
const LIBRARY = dirname(
  createRequire(import.meta.url).resolve("@opentelemetry/semantic-conventions"),
);
const TABLE = Object.values(conventions);

/** The deprecated names of OpenTelemetry's library, each with the names that its notice mentions. */
function renames(kind: "attributes" | "metrics"): Map<string, string[]> {
  const declarations = readFileSync(join(LIBRARY, `experimental_${kind}.d.cts`), "utf8");
  const notices = declarations.matchAll(
    /@deprecated ((?:(?!\*\/).)*)\*\/\s*declare const (?:ATTR|METRIC)_\w+: "([^"]+)"/gs,
  );
  return new Map(
    [...notices].map(([, notice, name]) => [name, notice.match(/(?<=`)\w+\.[\w.]+(?=`)/g) ?? []]),
  );
}

/** Former keys that cannot share a row with their successor. */
const NOT_EQUIVALENT = [
  // These describe the span's own side, or another kind of resource.
  "http.server_name",
  "net.host.name",
  "net.host.port",
  "tls.client.server_name",
  "container.cpu.state",
  "process.cpu.state",
  // These have another kind of value.
  "db.connection_string",
  "db.redis.database_index",
  "http.host",
  "rpc.jsonrpc.error_code",
  "rpc.service",
];

/** Former keys that are part of another system's format. */
const FOREIGN_FORMATS = [
  "JaegerSpanConditions.java: otel.library.name",
  "JaegerSpanConditions.java: otel.library.version",
  "Origins.java: deployment.environment",
  "ResourceLabels.java: deployment.environment",
  "ZipkinKeys.java: db.name",
  "ZipkinKeys.java: net.peer.name",
  "ZipkinKeys.java: peer.service",
  "jaeger.ts: otel.library.name",
  "jaeger.ts: otel.library.version",
  "zipkin.ts: peer.service",
];

const MODULES = [
  "proto",
  "otlp",
  "otlp-receiver",
  "trace-store",
  "log-index",
  "metric-store",
  "query/analysis",
  "query/gateway",
  "query/service",
  "alerting/incidents",
  "alerting/runtime",
];

function sources(...folders: string[]): (readonly [name: string, text: string])[] {
  return folders.flatMap((folder) =>
    readdirSync(join(ROOT, folder), { recursive: true, encoding: "utf8" })
      .filter(
        (path) => /(?<!\.test|Convention)\.(java|tsx?)$/.test(path) && !path.includes("generated"),
      )
      .map((path) => [basename(path), readFileSync(join(ROOT, folder, path), "utf8")] as const),
  );
}

test("an attribute of the table has every key that OpenTelemetry has renamed from or to it", () => {
  const published = renames("attributes");
  expect(published.get("db.statement")).toEqual(["db.query.text"]);

  const lacking = [...published].filter(([former, successors]) => {
    const withSuccessor = TABLE.filter((keys) => keys.some((key) => successors.includes(key)));
    const isUsed = withSuccessor.length > 0 || TABLE.some((keys) => keys.includes(former));
    return isUsed && successors.length > 0 && !withSuccessor.some((keys) => keys.includes(former));
  });

  expect(lacking.map(([former]) => former).toSorted()).toEqual(NOT_EQUIVALENT.toSorted());
});

test("the server and the UI read renamed attributes only through the table", () => {
  const published = renames("attributes");
  // Its successors are specific to domains that Heliograph does not interpret.
  published.delete("error.message");

  const found = sources("ui/src", ...MODULES.map((module) => `${module}/src/main`)).flatMap(
    ([name, text]) =>
      [...text.matchAll(/"(?:span\.|resource\.)?(\w+\.[\w.]+)"/g)]
        .filter(([, key]) => published.get(key)?.length)
        .map(([, key]) => `${name}: ${key}`),
  );

  expect([...new Set(found)].toSorted()).toEqual(FOREIGN_FORMATS);
});

test("dashboards and hosts that read a renamed metric also read its successor", () => {
  const published = [...renames("metrics")].filter(([, successors]) => successors.length > 0);
  expect(published).toContainEqual(["rpc.server.duration", ["rpc.server.call.duration"]]);

  const lacking = sources(
    "ui/src/dashboards/ready",
    "query/analysis/src/main/java/io/heliograph/analysis/host",
  ).flatMap(([name, text]) => {
    const reads = (metric: string) => new RegExp(`["'\`]${metric.replaceAll(".", "_")}`).test(text);
    return published
      .filter(([former, successors]) => reads(former) && !successors.some(reads))
      .map(([former]) => `${name}: ${former}`);
  });

  expect(lacking).toEqual([]);
});
