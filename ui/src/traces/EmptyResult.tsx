import { Link, useNavigate } from "@tanstack/react-router";
import { isPartial } from "../api/completeness";
import { BasedOn } from "../app/pageStatus";
import { Button } from "../controls/Button";
import { Figure } from "../controls/Figure";
import { Message } from "../controls/states";
import { useSession } from "../app/session";
import type { StoreStatus } from "../api/status";
import type { TraceQuery } from "../query/traceQuery";
import { formatAge, formatDuration, formatIso, formatShort, formatWall } from "../time/format";
import { unixNanos, unixNanosOfMillis, type UnixNanos } from "../time/units";
import { useEmptyStore } from "./useEmptyStore";
import { useHints } from "./useTraceSearch";

interface EmptyResultProps {
  readonly query: TraceQuery;
  readonly change: (query: TraceQuery) => void;
}

/** Why there is nothing: never received anything, expired, filtered away, or nothing in this range. */
export function EmptyResult({ query, change }: EmptyResultProps) {
  const isFiltered = query.text.trim() !== "";
  const { store, isPastRetention } = useEmptyStore("traces", isFiltered);
  if (store && store.itemCount === 0) {
    return (
      <Message
        title="No traces received yet"
        actions={
          <Link to="/send" className="accentText">
            Send your first data
          </Link>
        }
      >
        <p>The receiver is listening. Point an exporter at it, or send a test trace.</p>
      </Message>
    );
  }
  if (store && isPastRetention) {
    return (
      <Message
        title="This time range is outside the retention period"
        actions={<JumpButton to={store.newest} />}
      >
        <p>
          Traces are kept for {formatDuration(store.retentionNanos)} by default. The oldest stored
          trace started at {formatWall(store.oldest)}.
        </p>
      </Message>
    );
  }
  if (!isFiltered) {
    return <NothingInRange store={store} />;
  }
  return query.language === "filter" ? (
    <FilteredAway query={query} change={change} store={store} />
  ) : (
    <Message
      title="No trace matches the query"
      actions={<Button onClick={() => change({ ...query, text: "" })}>Clear the query</Button>}
    >
      <p>
        All conditions inside one pair of braces must match the same span. An attribute needs a
        scope prefix, such as span. or resource., or a leading dot.
      </p>
    </Message>
  );
}

function NothingInRange({ store }: { readonly store: StoreStatus | undefined }) {
  const { nowMillis } = useSession();
  const age =
    store && store.newest > 0n ? Number(unixNanosOfMillis(nowMillis) - store.newest) : undefined;
  return (
    <Message
      title="No traces in this time range"
      actions={store && store.newest > 0n && <JumpButton to={store.newest} />}
    >
      {age !== undefined && <p>The newest trace started {formatAge(age)}.</p>}
    </Message>
  );
}

function FilteredAway({
  query,
  change,
  store,
}: EmptyResultProps & { readonly store: StoreStatus | undefined }) {
  const hints = useHints(query.text);
  const actions = (
    <>
      {hints.data?.map((hint) => (
        <Button key={hint.condition} onClick={() => change({ ...query, text: hint.remaining })}>
          Without <code className="mono">{hint.condition}</code>
          <span className="text3">
            <BasedOn results={[hints.data]}>
              <Figure value={hint.count} format={formatShort} />
            </BasedOn>{" "}
            spans
          </span>
        </Button>
      ))}
      <Button variant="ghost" onClick={() => change({ ...query, text: "" })}>
        Clear the query
      </Button>
      {store && store.newest > 0n && hints.data?.length === 0 && <JumpButton to={store.newest} />}
    </>
  );
  return (
    <Message title="No trace matches all conditions" actions={actions}>
      {hints.data && hints.data.length > 0 && <p>Remove one of these conditions to get results:</p>}
      {hints.data?.length === 0 && !isPartial(hints.data) && (
        <p>
          Removing any one condition still gives no results. All conditions must match the same
          span.
        </p>
      )}
    </Message>
  );
}

const AROUND_NANOS = 450_000_000_000n;

function JumpButton({ to }: { readonly to: UnixNanos }) {
  const navigate = useNavigate();
  const jump = () => {
    const range = {
      from: formatIso(unixNanos(to - 2n * AROUND_NANOS)),
      to: formatIso(unixNanos(to + 1_000_000_000n)),
    };
    void navigate({ to: ".", search: (before: object) => ({ ...before, ...range }) });
  };
  return (
    <Button variant="primary" onClick={jump}>
      Go to latest data
    </Button>
  );
}
