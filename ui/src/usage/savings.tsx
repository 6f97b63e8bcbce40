import type { Usage } from "../api/usage";
import { plainText } from "../controls/plainText";
import { formatBytes, formatCount, formatPercent, formatShort, formatWall } from "../time/format";
import { Share, Table } from "./parts";
import css from "./usage.module.css";

export function UnreadMetrics({ usage: { all, unread, started } }: { readonly usage: Usage }) {
  const stored = all.signals.metrics.bytes;
  return (
    <section>
      <h2>Metrics that nobody reads</h2>
      {unread.count === 0 ? (
        <p>None is known in this time range.</p>
      ) : (
        <>
          <p>
            No query, rule or detection has read them on this server since {formatWall(started)}.
            Without them there would be {formatCount(unread.series)} series and{" "}
            {formatBytes(unread.bytes)} less, {formatPercent(unread.bytes, stored)} of the metrics.
          </p>
          <Table
            name="Metrics that nobody reads"
            head={
              <>
                <th>Metric</th>
                <th>Series</th>
                <th>Points</th>
                <th>Disk</th>
                <th>Of metrics</th>
              </>
            }
            rows={unread.metrics}
            count={unread.count}
          >
            {(metric) => (
              <tr key={metric.name}>
                <th scope="row" title={plainText(metric.name)}>
                  <code>{plainText(metric.name)}</code>
                </th>
                <td className="text2">{formatShort(metric.series)}</td>
                <td className="text2">{formatShort(metric.items)}</td>
                <td>{formatBytes(metric.bytes)}</td>
                <td>
                  <Share part={metric.bytes} whole={stored} />
                </td>
              </tr>
            )}
          </Table>
        </>
      )}
    </section>
  );
}

function owner({ signal, level }: Usage["attributes"][number]): string {
  const item = signal === "traces" ? "span" : "log";
  return level === "ITEM" ? item : `${item} ${level.toLowerCase()}`;
}

export function LargestAttributes({ usage: { all, attributes } }: { readonly usage: Usage }) {
  return (
    <section>
      <h2>Attributes with most bytes</h2>
      {attributes.length === 0 ? (
        <p>No span or log record in this time range has any.</p>
      ) : (
        <>
          <p>
            What their values take in spans and log records. Dropping one, in the sender or by a
            rule of redaction, saves that and its part of the index.
          </p>
          <Table
            name="Attributes with most bytes"
            head={
              <>
                <th>Attribute</th>
                <th className={css.words}>Of</th>
                <th>Raw</th>
                <th>Disk</th>
                <th>Of its signal</th>
              </>
            }
            rows={attributes}
          >
            {(one) => (
              <tr key={`${one.signal} ${one.level} ${one.key}`}>
                <th scope="row" title={plainText(one.key)}>
                  <code>{plainText(one.key)}</code>
                </th>
                <td className={`${css.words} text2`}>{owner(one)}</td>
                <td className="text2">{formatBytes(one.rawBytes)}</td>
                <td>{formatBytes(one.bytes)}</td>
                <td>
                  <Share
                    part={one.bytes}
                    whole={all.signals[one.signal === "traces" ? "traces" : "logs"].bytes}
                  />
                </td>
              </tr>
            )}
          </Table>
        </>
      )}
    </section>
  );
}
