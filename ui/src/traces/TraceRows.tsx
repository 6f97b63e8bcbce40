import type { TraceSummary } from "../api/traces";
import type { SharedSearch } from "../app/search";
import { TraceRow } from "./TraceRow";

const ROW_PIXELS = 22;

/** A few traces, one below the other. */
export function TraceRows({
  traces,
  shared,
}: {
  readonly traces: readonly TraceSummary[];
  readonly shared: SharedSearch;
}) {
  const longest = traces.reduce((most, one) => Math.max(most, one.durationNanos), 0);
  return (
    <div style={{ position: "relative", height: traces.length * ROW_PIXELS }}>
      {traces.map((trace, index) => (
        <TraceRow
          key={trace.traceId}
          trace={trace}
          longest={longest}
          top={index * ROW_PIXELS}
          active={false}
          shared={shared}
        />
      ))}
    </div>
  );
}
