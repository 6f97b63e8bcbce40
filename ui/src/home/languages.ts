import type { Identity } from "../api/identity";
import collector from "./commands/collector.yaml?raw";
import curl from "./commands/curl.sh?raw";
import dotnet from "./commands/dotnet.sh?raw";
import go from "./commands/go.sh?raw";
import grafana from "./commands/grafana.yaml?raw";
import hosts from "./commands/hosts.yaml?raw";
import java from "./commands/java.sh?raw";
import kubernetes from "./commands/kubernetes.sh?raw";
import logFiles from "./commands/log-files.sh?raw";
import nodeExporter from "./commands/node-exporter.yaml?raw";
import node from "./commands/node.sh?raw";
import prometheus from "./commands/prometheus.yaml?raw";
import python from "./commands/python.sh?raw";
import sdk from "./commands/sdk.sh?raw";
import tailSampling from "./commands/tail-sampling.sh?raw";

/** Where clients reach the server's ports, as URLs. */
export interface Endpoints {
  readonly grpc: string;
  readonly http: string;
  readonly query: string;
}

/** The server's authentication and TLS settings. */
export type Guards = Pick<
  Identity,
  "requiresAuthentication" | "tlsPorts" | "clientCertificatePorts"
>;

/** A credential that a port requires from clients. */
export type Need = "token" | "tls" | "certificate";

export interface Language {
  readonly name: string;
  readonly note: string;
  /** The file in commands/, which names one port by its default address. */
  readonly file: string;
  /**
   * Where the commands expect the token, CA certificate and client certificate. Defaults to
   * `VARIABLES`.
   */
  readonly places?: Readonly<Record<Need, string>>;
}

const PORTS = [
  { name: "otlp-grpc", endpoint: "grpc", address: "http://localhost:4317" },
  { name: "otlp-http", endpoint: "http", address: "http://localhost:4318" },
  { name: "query", endpoint: "query", address: "http://localhost:4319" },
] as const;

const portOf = ({ file }: Language) =>
  PORTS.find(({ address }) => file.includes(address)) ?? PORTS[0];

/**
 * The requirements of the port that a language's commands use. Empty until the settings are loaded.
 */
export function needsOf(language: Language, guards: Guards | undefined): readonly Need[] {
  const { name } = portOf(language);
  const required = {
    token: guards?.requiresAuthentication,
    tls: guards?.tlsPorts.includes(name),
    certificate: guards?.clientCertificatePorts.includes(name),
  };
  return (["token", "tls", "certificate"] as const).filter((need) => required[need]);
}

/**
 * A language's commands with this server's address. A line that ends in `# if A` or `# if A or B`
 * is included only for those needs; `plain` means no `tls`. testing/clients/shown.sh does the same
 * for the tests that run the commands.
 */
export function linesOf(
  language: Language,
  endpoints: Endpoints,
  needs: readonly Need[],
): readonly string[] {
  const { address, endpoint } = portOf(language);
  const holding: readonly string[] = needs.includes("tls") ? needs : [...needs, "plain"];
  return language.file
    .trimEnd()
    .replaceAll(address, endpoints[endpoint])
    .split("\n")
    .flatMap((marked) => {
      const [line, condition] = marked.split(" # if ");
      return condition === undefined ||
        condition.split(" or ").some((need) => holding.includes(need))
        ? [line]
        : [];
    });
}

export const VARIABLES: Readonly<Record<Need, string>> = {
  token: "the environment variable HELIOGRAPH_TOKEN",
  tls: "the file whose absolute path is in HELIOGRAPH_CA_FILE",
  certificate: "the files whose absolute paths are in CLIENT_CERTIFICATE_FILE and CLIENT_KEY_FILE",
};

const PROMETHEUS_FILES: Readonly<Record<Need, string>> = {
  token: "the file heliograph.token beside prometheus.yml",
  tls: "heliograph-ca.pem beside prometheus.yml",
  certificate: "client.pem and client.key in the same directory",
};

const OWN = "For your own service, skip the sample program and start yours in the last line.";

/**
 * Per language, commands that send telemetry from an empty directory, using the standard SDK
 * variables. They must run when pasted: no comments (interactive zsh rejects them) and no tabs
 * (they trigger completion).
 */
export const LANGUAGES: readonly Language[] = [
  {
    name: "Any SDK",
    note: "Set these variables for a service that has an OpenTelemetry SDK with an OTLP/HTTP exporter, as in Rust, Ruby, PHP or C++. The next tabs also set up the SDK.",
    file: sdk,
  },
  {
    name: "Java",
    note: `The agent exports traces, metrics and logs; log records carry their trace ID. ${OWN}`,
    file: java,
    places: { ...VARIABLES, certificate: `${VARIABLES.certificate}, the key as PKCS #8` },
  },
  {
    name: "Python",
    note: `opentelemetry-bootstrap finds the instrumentations for the packages you have installed. ${OWN}`,
    file: python,
    places: {
      ...VARIABLES,
      tls: `${VARIABLES.tls} (where REQUESTS_CA_BUNDLE or CURL_CA_BUNDLE is set, that file is used instead)`,
    },
  },
  {
    name: "Go",
    note: "Your own service needs the lines up to SetTracerProvider; the exporter reads the environment variables.",
    file: go,
  },
  {
    name: "Node.js",
    note: `The register module instruments common libraries without code changes. Without the list of resource detectors, it first probes the metadata servers of several cloud providers. ${OWN}`,
    file: node,
  },
  {
    name: ".NET",
    note: `The script installs the automatic instrumentation into your home directory; it needs curl and unzip. ${OWN}`,
    file: dotnet,
    places: {
      ...VARIABLES,
      tls: `${VARIABLES.tls} (.NET 8 and OpenTelemetry 1.15 or newer read it)`,
    },
  },
  {
    name: "Collector",
    note: "A complete configuration for a Collector that runs next to this server: otelcol --config collector.yaml. For an existing Collector, add the exporter and list it in the pipelines. Its timeout is longer than a server waits for Kafka. Before version 0.144, the exporter type is otlp.",
    file: collector,
  },
  {
    name: "Log files",
    note: "Set your files and service name. Each record must start like 2026-03-02T14:30:05.123Z ERROR; other lines, such as a stack trace, join the record before them. For 2026-03-02 14:30:05,123 ERROR, as in Python, remove the T from line_start_pattern, capture the time as \\S+ \\S+, and set layout to 2006-01-02 15:04:05,000. The directory otelcol-storage holds file offsets and unsent records across restarts. Needs otelcol-contrib 0.153 or newer, from github.com/open-telemetry/opentelemetry-collector-releases.",
    file: logFiles,
  },
  {
    name: "Tail sampling",
    note: "Keeps all traces with an error and 10% of the others. The feature gate records each trace's sampling probability. Without it, request rates are too low and error rates too high, and the server cannot detect that. Needs Collector 0.154 or newer.",
    file: tailSampling,
  },
  {
    name: "Prometheus",
    note: "Add this to prometheus.yml. For Prometheus 2, omit protobuf_message and send_native_histograms: it sends remote write 1.0, which is also supported.",
    file: prometheus,
    places: PROMETHEUS_FILES,
  },
  {
    name: "Hosts",
    note: "Run a Collector with this configuration on each host: otelcol-contrib --config hosts.yaml. Its CPU, memory, disk and network usage appears under Hosts. Needs Collector 0.153 or newer.",
    file: hosts,
  },
  {
    name: "Kubernetes",
    note: "Installs the Collector's official Helm chart twice: for the cluster's pod statuses and events, and for each node's usage and container logs. Check that pods can reach the endpoint below. Your services then send OTLP to otel-node.otel, port 4317 or 4318. Before Kubernetes 1.33, replace nodes/pods with nodes/proxy.",
    file: kubernetes,
  },
  {
    name: "node_exporter",
    note: "Add this to prometheus.yml, with one target for each host that runs node_exporter. Their usage appears under Hosts.",
    file: nodeExporter,
    places: PROMETHEUS_FILES,
  },
  {
    name: "curl",
    note: "Sends one span as OTLP JSON. /v1/logs and /v1/metrics work the same way.",
    file: curl,
  },
  {
    name: "Grafana",
    note: "Grafana queries this server with its Prometheus, Loki and Tempo data sources. Save this as provisioning/datasources/heliograph.yaml and restart Grafana.",
    file: grafana,
    places: {
      token: "Grafana's environment variable HELIOGRAPH_TOKEN",
      tls: "/etc/grafana/heliograph-ca.pem",
      certificate: "client.pem and client.key in the same directory",
    },
  },
];

/**
 * Converts a listen address to a URL that works from this browser. A wildcard becomes the page's
 * host. So does a TLS address that the page's host can stand for, because the certificate is issued
 * for that name.
 */
export function endpointUrl(
  address: string,
  pageHost: string,
  port: number,
  isTls = false,
): string {
  const match = /^(.*):(\d+)$/.exec(address);
  const host = match ? match[1] : "";
  const wildcard =
    host === "" ||
    host === "0.0.0.0" ||
    host === "[::]" ||
    host === "::" ||
    host === "[0:0:0:0:0:0:0:0]";
  const isPageHost = wildcard || (isTls && isLoopback(host) === isLoopback(pageHost));
  return `${isTls ? "https" : "http"}://${isPageHost ? pageHost : host === "127.0.0.1" ? "localhost" : host}:${match ? match[2] : port}`;
}

const isLoopback = (host: string) => /^(localhost|127\..*|\[[0:]+1\])$/.test(host);
