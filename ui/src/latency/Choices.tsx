import { useQuery } from "@tanstack/react-query";
import { ArrowLeftRight, ChevronDown } from "lucide-react";
import { useMemo } from "react";
import { COMPLETIONS } from "../app/queries";
import { Select } from "../controls/fields";
import analysisCss from "../analysis/analysis.module.css";
import { spanFields } from "../analysis/fields";
import { ViewTabs } from "../analysis/ViewTabs";
import { querySpanSeries } from "../api/spanSeries";
import type { LatencySearch } from "../app/search";
import { useSession } from "../app/session";
import { ExactSwitch } from "../controls/Accuracy";
import { Button } from "../controls/Button";
import { plainText } from "../controls/plainText";
import type { Suggestion } from "../query/completion";
import { FieldPicker } from "../query/FieldPicker";
import { pointText, readPoint, wholeOperation, type Point } from "../query/intervalPoint";
import { fieldOf } from "../query/traceql";
import { useAttributeKeys } from "../query/useAttributeKeys";
import { formatChartTime } from "../time/format";
import { percentileName } from "./percentiles";
import { baselineOf, operationOf } from "./request";
import { useLatencyUrl } from "./useLatency";

const TAILS = ["0.9", "0.95", "0.99", "0.999", "0.9999"];
const OPERATIONS = "{} | count_over_time() by (resource.service.name, name) | topk(2000)";

/** Chooses the two points, the comparison, the start of the tail and the accuracy. */
export function Choices() {
  const { search, change } = useLatencyUrl();
  const { first, second } = search;
  const operations = useOperations();
  // The first choice selects the whole operation. Either point can be changed after that.
  const choose = (end: "first" | "second") => (point: Point) =>
    change(first && second ? { [end]: pointText(point) } : wholeOperation(point));
  return (
    <>
      <div className={analysisCss.bar}>
        <ViewTabs chosen="latency" />
        {first && second && (
          <>
            <Comparison />
            <label className={analysisCss.choices}>
              <span className="text3">Tail from</span>
              <Select
                options={[
                  ["", "automatic"],
                  ...[...new Set([...TAILS, search.tail ?? TAILS[0]])].map(
                    (one) => [one, percentileName(Number(one))] as const,
                  ),
                ]}
                value={search.tail ?? ""}
                change={(tail) => change({ tail })}
              />
            </label>
            <ExactSwitch
              isOn={search.exact !== "off"}
              set={(isOn) => change({ exact: isOn ? undefined : "off" })}
            />
          </>
        )}
      </div>
      <div className={analysisCss.bar}>
        {first && second ? (
          <>
            <PointChoice label="From" text={first} operations={operations} set={choose("first")} />
            <PointChoice label="To" text={second} operations={operations} set={choose("second")} />
            {!operationOf(search) && (
              <Button
                variant="ghost"
                icon
                aria-label="Swap the points"
                title="Swap the points"
                onClick={() => change({ first: second, second: first })}
              >
                <ArrowLeftRight size={13} aria-hidden="true" />
              </Button>
            )}
          </>
        ) : (
          <PointChoice label="Operation" text="" operations={operations} set={choose("first")} />
        )}
      </div>
    </>
  );
}

/** The operations of the range, most frequent first. Each inserts the point of its start. */
function useOperations(): readonly Suggestion[] {
  const { http, range, listKey } = useSession();
  const { data } = useQuery({
    queryKey: ["operations by count", ...listKey],
    meta: COMPLETIONS,
    queryFn: async ({ signal }) => {
      const request = { query: OPERATIONS, range, stepNanos: 0 };
      return [...(await querySpanSeries(http, request, signal)).series]
        .sort((a, b) => b.values[0] - a.values[0])
        .map(({ labels: [service, name] }) => ({
          text: `${service.text} ${name.text}`,
          insert: wholeOperation({ service: service.text, name: name.text }).first,
          type: "",
          detail: "",
        }));
    },
  });
  return data ?? [];
}

interface PointChoiceProps {
  readonly label: string;
  /** The point in TraceQL; empty if none is chosen. */
  readonly text: string;
  readonly operations: readonly Suggestion[];
  readonly set: (point: Point) => void;
}

function PointChoice({ label, text, operations, set }: PointChoiceProps) {
  const point = readPoint(text);
  const choose = (start: string) => {
    const chosen = readPoint(start);
    if (chosen) {
      set({ ...chosen, position: point?.position === "end" ? "end" : "start" });
    }
  };
  return (
    <div className={analysisCss.choices} role="group" aria-label={label}>
      <span className="text3">{label}</span>
      {point && (
        <Select
          aria-label={`${label} point`}
          options={[
            ["start", "start of"],
            ["end", "end of"],
            ...(point.event === undefined ? [] : [["event", `event ${point.event} of`] as const]),
          ]}
          value={point.position}
          change={(position) => set({ ...point, position })}
        />
      )}
      <FieldPicker
        label="Operations"
        subject="Service or span name"
        fields={operations}
        choose={choose}
      >
        {point && <span className="text2 cut">{plainText(point.service)}</span>}
        <span className="cut" title={text}>
          {plainText(point?.name ?? (text || "Choose an operation"))}
        </span>
        <ChevronDown size={12} aria-hidden="true" />
      </FieldPicker>
    </div>
  );
}

/** Compares with another range, or the versions of either point's service, or the values of any field. */
function Comparison() {
  const { search, change } = useLatencyUrl();
  const { range } = useSession();
  const keys = useAttributeKeys();
  const fields = useMemo(() => spanFields(keys).all.filter((one) => one.type !== "time"), [keys]);
  const [from, to] = [search.first, search.second].map((one) => readPoint(one ?? "")?.service);
  const options: (readonly [string, Pick<LatencySearch, "baseline" | "by">])[] = [
    ["nothing", {}],
    ["with the preceding range", { baseline: "previous" }],
    ["with a day earlier", { baseline: "day" }],
    ["with a week earlier", { baseline: "week" }],
    ["other ranges with this one", { baseline: `${range.start}-${range.end}` }],
    [`versions of ${to || "the second point"}`, { by: "to(resource.service.version)" }],
  ];
  if (from !== to) {
    options.push([
      `versions of ${from || "the first point"}`,
      { by: "from(resource.service.version)" },
    ]);
  }
  const isChosen = ([, one]: (typeof options)[number]) =>
    one.baseline === search.baseline && one.by === search.by;
  if (!options.some(isChosen)) {
    const baseline = baselineOf(search.baseline, range);
    const parts = [
      search.by && `values of ${search.by}`,
      baseline && `with ${formatChartTime(baseline.start)} to ${formatChartTime(baseline.end)}`,
    ];
    options.push([parts.filter(Boolean).join(", "), search]);
  }
  const compare = ({ baseline, by }: Pick<LatencySearch, "baseline" | "by">) =>
    change({ baseline, by });
  return (
    <div className={analysisCss.choices}>
      <label className={analysisCss.choices}>
        <span className="text3">Compare</span>
        <Select
          className="cut"
          options={options.map(([name], index) => [index, name])}
          value={options.findIndex(isChosen)}
          change={(index) => compare(options[index][1])}
        />
      </label>
      <FieldPicker
        label="Compare the values of a field"
        fields={fields}
        choose={(key) => compare({ by: fieldOf(key) })}
      >
        By attribute <ChevronDown size={12} aria-hidden="true" />
      </FieldPicker>
    </div>
  );
}
