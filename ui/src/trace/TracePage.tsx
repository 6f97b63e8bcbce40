import { useQueryClient } from "@tanstack/react-query";
import { Navigate, useNavigate, useParams, useSearch } from "@tanstack/react-router";
import { useEffect, useMemo, useState } from "react";
import { ApiError } from "../api/http";
import { useSession } from "../app/session";
import type { TraceSearch } from "../app/search";
import { Button } from "../controls/Button";
import { Failure, LoadingBar, Message } from "../controls/states";
import { MissingTrace } from "./MissingTrace";
import { serverSource, SourceContext } from "./source";
import { LazyTraceView } from "./LazyTraceView";
import { useLoadedTrace } from "./useTrace";

/** The server also finds a trace without the zeros that its ID begins with, or by the last 16 digits. */
const TRACE_ID = /^[0-9a-f]{1,32}$/i;

export function TracePage() {
  const { traceId } = useParams({ from: "/trace/$traceId" });
  const search = useSearch({ from: "/trace/$traceId" });
  if (!TRACE_ID.test(traceId)) {
    return (
      <Message title="Invalid trace ID">
        <p>A trace ID has up to 32 hexadecimal digits; this has {traceId.length} characters.</p>
      </Message>
    );
  }
  return <LoadedPage key={traceId} traceId={traceId} search={search} />;
}

function LoadedPage({
  traceId,
  search,
}: {
  readonly traceId: string;
  readonly search: TraceSearch;
}) {
  const { http } = useSession();
  const source = useMemo(() => serverSource(http), [http]);
  const query = useLoadedTrace(traceId);
  const queries = useQueryClient();
  // The log records and the details of spans are separate queries.
  const reload = () =>
    void queries.invalidateQueries({ predicate: ({ queryKey }) => queryKey.includes(traceId) });
  if (query.data && query.data.skeleton.traceId !== traceId) {
    return (
      <Navigate
        to="/trace/$traceId"
        params={{ traceId: query.data.skeleton.traceId }}
        search={search}
        replace
      />
    );
  }
  if (query.data) {
    return (
      <SourceContext value={source}>
        <LoadingBar on={query.isFetching} />
        <LazyTraceView trace={query.data} search={search} reload={reload} />
      </SourceContext>
    );
  }
  if (query.error instanceof ApiError && query.error.isNotFound) {
    return <MissingTrace traceId={traceId} search={search} />;
  }
  if (query.error) {
    return <Failure what="The trace could not be loaded" query={query} />;
  }
  return <Loading />;
}

const NOTICE_DELAY_MILLIS = 2_000;

/** A thin progress bar; after a delay, also the elapsed time and a way to cancel. */
function Loading() {
  const [seconds, setSeconds] = useState(0);
  const navigate = useNavigate();
  useEffect(() => {
    const timer = setInterval(() => setSeconds((before) => before + 1), 1_000);
    return () => clearInterval(timer);
  }, []);
  return (
    <>
      <LoadingBar on />
      {seconds * 1_000 >= NOTICE_DELAY_MILLIS && (
        <Message
          title="Loading the trace"
          actions={<Button onClick={() => void navigate({ to: "/traces" })}>Cancel</Button>}
        >
          <p>{seconds} s so far</p>
        </Message>
      )}
    </>
  );
}
