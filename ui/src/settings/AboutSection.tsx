import { Link } from "@tanstack/react-router";
import { BASE_PATH } from "../api/base";
import { CopyButton } from "../controls/CopyButton";
import { Failure, LoadingBar } from "../controls/states";
import { StatusBar } from "../controls/StatusBar";
import { endpointUrl } from "../home/languages";
import { useLiveStatus } from "../home/StatusLights";
import { formatDuration, formatWall } from "../time/format";
import { nanosBetween, unixNanosOfMillis } from "../time/units";
import { Fact } from "../controls/Fact";
import css from "../controls/sections.module.css";

/** Base paths of the compatible APIs. */
const CLIENTS = [
  { name: "Prometheus", path: "/prometheus", note: "Grafana's data source, promtool" },
  { name: "Loki", path: "/loki", note: "Grafana's data source, logcli" },
  { name: "Tempo", path: "/tempo", note: "Grafana's data source" },
  { name: "Jaeger", path: "/jaeger", note: "Grafana's data source, Jaeger's UI" },
  { name: "Zipkin", path: "/zipkin", note: "Grafana's data source, Zipkin's UI" },
];

/** The server's version, uptime and endpoints. */
export function AboutSection() {
  const result = useLiveStatus();
  const status = result.data;
  if (status === undefined) {
    return result.error ? (
      <Failure what="Could not load the server status" query={result} />
    ) : (
      <LoadingBar on />
    );
  }
  const upNanos = nanosBetween(status.start, unixNanosOfMillis(result.dataUpdatedAt));
  return (
    <>
      <div className={css.text} tabIndex={0} role="region" aria-label="About">
        <h1>Heliograph {status.version}</h1>
        <dl className={css.facts}>
          <Fact
            name="Uptime"
            value={status.start > 0n ? formatDuration(upNanos) : undefined}
            note={status.start > 0n ? `since ${formatWall(status.start)}` : ""}
          />
          <Fact name="Data directory" value={status.dataDirectory} />
          <Fact
            name="OTLP gRPC"
            value={endpointUrl(status.otlpGrpcAddress, location.hostname, 4317)}
          />
          <Fact
            name="OTLP HTTP"
            value={endpointUrl(status.otlpHttpAddress, location.hostname, 4318)}
          />
        </dl>
        <h2>Compatible APIs</h2>
        <table className={css.table}>
          <tbody>
            {CLIENTS.map((one) => (
              <tr key={one.name}>
                <th>{one.name}</th>
                <td className={css.address}>
                  <code>
                    {location.origin}
                    {BASE_PATH}
                    {one.path}
                  </code>
                </td>
                <td className="text3">{one.note}</td>
                <td>
                  <CopyButton
                    text={`${location.origin}${BASE_PATH}${one.path}`}
                    what={`address for ${one.name}`}
                  />
                </td>
              </tr>
            ))}
          </tbody>
        </table>
        <h2>Self-monitoring</h2>
        <p>
          The server sends its metrics and log records to itself, as the tenant <code>_self</code>.{" "}
          <Link to="/metrics/explore" search={{ tenant: "_self" }} className="accentText">
            Server metrics
          </Link>{" "}
          ·{" "}
          <Link to="/logs" search={{ tenant: "_self" }} className="accentText">
            Server logs
          </Link>
        </p>
      </div>
      <StatusBar>
        <span>Apache License 2.0</span>
      </StatusBar>
    </>
  );
}
