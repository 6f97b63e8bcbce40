import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { previewSlo, type SloJson, type SloReport } from "../api/slos";
import { BasedOn } from "../app/pageStatus";
import { IfComplete } from "../controls/partial";
import { ErrorMessage } from "../controls/states";
import form from "../alerts/ruleDialog.module.css";
import { useSession } from "../app/session";
import { plainText } from "../controls/plainText";
import { useSettled } from "../controls/useSettled";
import { formatWall } from "../time/format";
import { HistoryChart } from "./HistoryChart";
import css from "./slos.module.css";
import { useSloFigures } from "./useSloFigures";

interface SloPreviewProps {
  readonly slo: SloJson;
  /** The input that the SLO still lacks. */
  readonly missing: string | undefined;
}

/** An unsaved SLO's error budget and alerts on past data. */
export function SloPreview({ slo, missing }: SloPreviewProps) {
  const { http } = useSession();
  const json = useSettled(missing ? "" : JSON.stringify({ ...slo, title: "Preview", labels: {} }));
  const { data, error } = useQuery({
    queryKey: ["slo preview", http.tenant, json],
    queryFn: ({ signal }) => previewSlo(http, JSON.parse(json) as SloJson, signal),
    enabled: json !== "",
    placeholderData: keepPreviousData,
    retry: false,
  });
  const report = missing || error ? undefined : data;
  const hasEvents = report !== undefined && report.status.state !== "no data";
  return (
    <section className={form.preview} aria-label="Preview">
      <div className={form.chart}>
        {hasEvents ? (
          <BasedOn results={[report]}>
            <HistoryChart history={report.history} figure="budgetRemaining" />
          </BasedOn>
        ) : error && !missing ? (
          <ErrorMessage error={error} />
        ) : (
          <p className="text2">
            {missing ?? (report ? <IfComplete>No events in this window.</IfComplete> : "Loading")}
          </p>
        )}
      </div>
      <div className={css.outcome} role="status">
        {hasEvents && (
          <BasedOn results={[report]}>
            <Outcome report={report} />
          </BasedOn>
        )}
        {[...(report?.status.notices ?? []), ...(report?.statistics.warnings ?? [])].map((one) => (
          <p key={one} className="warnText">
            {plainText(one)}
          </p>
        ))}
      </div>
    </section>
  );
}

function Outcome({ report: { status, firings } }: { readonly report: SloReport }) {
  const { actualText, budgetText, formatCount } = useSloFigures();
  return (
    <p>
      {status.isUncertain && "These figures are uncertain. "}
      {actualText(status.sliPercent)} of {formatCount(status.totalCount)} events since{" "}
      {formatWall(status.firstEvent)} were good, which leaves {budgetText(status.budgetRemaining)}{" "}
      of the error budget.{" "}
      {firings.length === 0 ? (
        <IfComplete>No alert would have fired.</IfComplete>
      ) : (
        `${firings.length} alert${firings.length === 1 ? "" : "s"} would have fired.`
      )}
    </p>
  );
}
