import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { getExampleTraces } from "../api/changes";
import type { TraceSummary } from "../api/traces";
import type { SharedSearch } from "../app/search";
import { useSession } from "../app/session";
import { TraceRows } from "../traces/TraceRows";

const TRACES = 10;

interface ExampleTracesProps {
  readonly shared: SharedSearch;
}

/** Failed and slowest traces. They load after the changes, because finding them scans spans. */
export function ExampleTraces({ shared }: ExampleTracesProps) {
  const { http, range, key } = useSession();
  const { data, error } = useQuery({
    queryKey: ["example traces", ...key],
    queryFn: ({ signal }) => getExampleTraces(http, range, TRACES, signal),
    placeholderData: keepPreviousData,
  });
  if (!data) {
    return (
      <p className="text3">
        {error ? `Could not load traces: ${error.message}` : "Loading traces"}
      </p>
    );
  }
  return (
    <>
      <TitledTraces title="Failed traces" traces={data.failed} shared={shared} />
      <TitledTraces title={data.slowestTitle} traces={data.slowest} shared={shared} />
    </>
  );
}

interface TitledTracesProps {
  readonly title: string;
  readonly traces: readonly TraceSummary[];
  readonly shared: SharedSearch;
}

function TitledTraces({ title, traces, shared }: TitledTracesProps) {
  return traces.length === 0 ? null : (
    <>
      <h2>{title}</h2>
      <TraceRows traces={traces} shared={shared} />
    </>
  );
}
