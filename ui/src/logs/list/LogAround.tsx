import { useQuery } from "@tanstack/react-query";
import { useNavigate, useSearch } from "@tanstack/react-router";
import { lineOf, type LogRecord } from "../../api/logs";
import type { LogsSearch } from "../../app/search";
import { useSession } from "../../app/session";
import { Button } from "../../controls/Button";
import { IfComplete } from "../../controls/partial";
import { plainText } from "../../controls/plainText";
import { formatDistance } from "../../time/format";
import { Severity } from "../../controls/Severity";
import { isCutOff, recordsAround, contextsOf, type Context } from "./around";
import css from "./list.module.css";

/** Records on each side, at first and after each "Show more". */
const COUNTS = [6, 25, 100, 500];
const NAMES: Readonly<Record<Context, string>> = {
  service: "This service",
  host: "This host",
  trace: "This trace",
  everything: "All logs",
};

/** The records before and after a record, in list order, with their distance from it. */
export function LogAround({ record }: { readonly record: LogRecord }) {
  const { http } = useSession();
  const contexts = contextsOf(record);
  const search = useSearch({ from: "/logs" });
  const navigate = useNavigate({ from: "/logs" });
  const change = (part: LogsSearch) =>
    void navigate({ replace: true, search: (before) => ({ ...before, ...part }) });
  const context = contexts.find((one) => one === search.context) ?? contexts[0];
  const count = COUNTS.find((one) => String(one) === search.lines) ?? COUNTS[0];
  const around = useQuery({
    queryKey: ["log context", http.tenant, record.id, String(record.time), context, count],
    queryFn: ({ signal }) => recordsAround(http, record, context, count, signal),
    // The records stay while more of them load.
    placeholderData: (shown, query) => (query?.queryKey.includes(context) ? shown : undefined),
    structuralSharing: false,
  });
  const next = COUNTS.find((one) => one > count);
  const hasMore =
    next !== undefined && (around.isPlaceholderData || isCutOff(around.data ?? [], count));
  return (
    <section aria-label="Context">
      <h3>
        Context
        <span className={css.contexts} role="group" aria-label="Log context">
          {contexts.map((one) => (
            <button
              key={one}
              type="button"
              aria-pressed={one === context}
              onClick={() => change({ context: one })}
            >
              {NAMES[one]}
            </button>
          ))}
        </span>
      </h3>
      {around.error && (
        <p className="text3">The context could not be loaded: {around.error.message}</p>
      )}
      <div className={css.arounds}>
        {around.data?.map((one) => (
          <div
            key={one.record.id}
            className={css.around}
            aria-current={one.isItself || undefined}
            data-named={context !== "service" || undefined}
          >
            <span className="text3 number">
              {one.isItself ? "0" : formatDistance(one.distanceNanos)}
            </span>
            <Severity record={one.record} />
            {context !== "service" && <span className="text3 cut">{one.record.service}</span>}
            <span className="cut">{plainText(lineOf(one.record))}</span>
          </div>
        ))}
        {around.data?.length === 0 && (
          <p className="text3">
            <IfComplete>No records within one minute.</IfComplete>
          </p>
        )}
      </div>
      {hasMore && (
        <Button variant="ghost" onClick={() => change({ lines: String(next) })}>
          Show more
        </Button>
      )}
    </section>
  );
}
