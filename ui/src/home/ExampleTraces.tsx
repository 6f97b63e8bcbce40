import type { TraceSummary } from "../api/traces";
import type { Comparison, SharedSearch } from "../app/search";
import { PartialStrip } from "../controls/states";
import { useChanges } from "../services/useServices";
import { TraceRows } from "../traces/TraceRows";

interface ExampleTracesProps {
  readonly comparison: Comparison | undefined;
  /** Whether the page already warns of incomplete results. */
  readonly hasWarning: boolean;
  readonly shared: SharedSearch;
}

/** Failed and slowest traces. They load after the changes, because finding them scans spans. */
export function ExampleTraces({ comparison, hasWarning, shared }: ExampleTracesProps) {
  const { data, error } = useChanges("", comparison, ["logs", "metrics"]);
  if (!data) {
    return (
      <p className="text3">
        {error ? `Could not load traces: ${error.message}` : "Loading traces"}
      </p>
    );
  }
  return (
    <>
      {!hasWarning && <PartialStrip statistics={data.statistics} />}
      <TitledTraces title="Failed traces" traces={data.failed} shared={shared} />
      <TitledTraces title="Slowest traces" traces={data.slowest} shared={shared} />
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
