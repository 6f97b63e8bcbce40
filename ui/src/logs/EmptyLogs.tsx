import { useQuery } from "@tanstack/react-query";
import { Link } from "@tanstack/react-router";
import { getLogHistogram, type QueryReading } from "../api/logs";
import { BasedOn } from "../app/pageStatus";
import { ESTIMATED } from "../app/queries";
import { useSession } from "../app/session";
import { Button } from "../controls/Button";
import { Figure } from "../controls/Figure";
import { Message } from "../controls/states";
import { formatAge, formatDuration, formatWall } from "../time/format";
import type { ResolvedRange } from "../time/range";
import { MINUTE, unixNanos, unixNanosOfMillis, type UnixNanos } from "../time/units";
import { useEmptyStore } from "../traces/useEmptyStore";
import { partsOf } from "./query/terms";
import type { LogSource } from "./source";

interface EmptyLogsProps {
  readonly source: LogSource;
  readonly reading: QueryReading | undefined;
  readonly runQuery: (query: string) => void;
  readonly zoomTo: (range: ResolvedRange) => void;
}

/** Why there is no record: none ever, expired, filtered away, or none in this range. */
export function EmptyLogs({ source, reading, runQuery, zoomTo }: EmptyLogsProps) {
  const { nowMillis } = useSession();
  const { store, isPastRetention } = useEmptyStore("logs", source.query !== "");
  if (store?.itemCount === 0) {
    return (
      <Message
        title="No logs received yet"
        actions={
          <Link to="/send" className="accentText">
            Send your first data
          </Link>
        }
      >
        <p>The OTLP receiver accepts logs as well as traces and metrics.</p>
      </Message>
    );
  }
  if (store && isPastRetention) {
    return (
      <Message
        title="This time range is outside the retention period"
        actions={<GoToNewest newest={store.newest} zoomTo={zoomTo} />}
      >
        <p>
          Logs are kept for {formatDuration(store.retentionNanos)} by default. The oldest stored
          record is from {formatWall(store.oldest)}.
        </p>
      </Message>
    );
  }
  if (source.query !== "") {
    return <NothingMatches source={source} reading={reading} runQuery={runQuery} />;
  }
  return (
    <Message
      title="No records in this time range"
      actions={store && store.newest > 0n && <GoToNewest newest={store.newest} zoomTo={zoomTo} />}
    >
      {store && store.newest > 0n && (
        <p>
          The newest record was logged{" "}
          {formatAge(Number(unixNanosOfMillis(nowMillis) - store.newest))}.
        </p>
      )}
    </Message>
  );
}

function GoToNewest({
  newest,
  zoomTo,
}: {
  readonly newest: UnixNanos;
  readonly zoomTo: (range: ResolvedRange) => void;
}) {
  return (
    <Button
      variant="primary"
      onClick={() =>
        zoomTo({ start: unixNanos(newest - BigInt(15 * MINUTE)), end: unixNanos(newest + 1n) })
      }
    >
      Go to latest data
    </Button>
  );
}

const PARTS_MAX = 5;

/** Names the parts of the query without which there would be records. */
function NothingMatches({
  source: { language, query, range },
  reading,
  runQuery,
}: Pick<EmptyLogsProps, "source" | "reading" | "runQuery">) {
  const { http, key } = useSession();
  const parts = language === "search" ? partsOf(query).slice(0, PARTS_MAX) : [];
  const counts = useQuery({
    queryKey: ["log hints", query, ...key],
    enabled: parts.length > 1,
    meta: ESTIMATED,
    queryFn: ({ signal }) =>
      Promise.all(
        parts.map(
          async ({ rest }) =>
            (await getLogHistogram(http, { range, query: rest }, 1, signal)).total,
        ),
      ),
  });
  const telling = parts
    .map((one, index) => ({ ...one, count: counts.data?.[index] ?? 0 }))
    .filter((one) => one.count > 0);
  const actions = (
    <BasedOn results={[counts.data]}>
      {telling.map((one) => (
        <Button key={one.part} onClick={() => runQuery(one.rest)}>
          without <code className="mono">{one.part}</code> <Figure value={one.count} />
        </Button>
      ))}
      <Button onClick={() => runQuery("")}>Clear the query</Button>
    </BasedOn>
  );
  return (
    <Message title="No matching records" actions={actions}>
      {reading && <OtherReading reading={reading} runQuery={runQuery} />}
      <p>
        {telling.length > 0
          ? "Remove one of these conditions to get results:"
          : "All conditions must match the same record."}
      </p>
    </Message>
  );
}

function OtherReading({
  reading: { part, name, isText, otherQuery },
  runQuery,
}: {
  readonly reading: QueryReading;
  readonly runQuery: (query: string) => void;
}) {
  return (
    <p>
      <code className="mono">{part}</code> was interpreted as{" "}
      {isText ? (
        "text"
      ) : (
        <>
          the attribute <code className="mono">{name}</code>
        </>
      )}
      .{" "}
      <Button onClick={() => runQuery(otherQuery)}>
        Search for{" "}
        {isText ? (
          <>
            the attribute <code className="mono">{name}</code>
          </>
        ) : (
          "the text"
        )}
      </Button>
    </p>
  );
}
