import { ChevronDown, ChevronUp } from "lucide-react";
import { useMemo, useState } from "react";
import { useCoverage } from "../app/pageStatus";
import { useSteady } from "../app/steady";
import { Input } from "../controls/fields";
import { Figure } from "../controls/Figure";
import { plainText } from "../controls/plainText";
import { VirtualRows } from "../rows/VirtualRows";
import { formatCount } from "../time/format";
import { formatQuantity } from "./quantity";
import { intervalOf, orderedBy, type Column, type SeriesSet } from "./seriesSet";
import type { SeriesChoice } from "./useSeriesChoice";
import css from "./series.module.css";

const COLUMNS: readonly (readonly [Column, string])[] = [
  ["last", "Last"],
  ["min", "Min"],
  ["mean", "Mean"],
  ["max", "Max"],
];

const EXACT_DIGITS = 9;

interface SeriesListProps {
  readonly set: SeriesSet;
  readonly names: readonly string[];
  /** One per series. */
  readonly units: readonly string[];
  readonly choice: SeriesChoice;
}

/** Lists all series of a result, including those not drawn. Selecting series draws only those. */
export function SeriesList({ set, names, units, choice }: SeriesListProps) {
  const [order, setOrder] = useState<{ column: Column | "name"; isAscending: boolean }>({
    column: "max",
    isAscending: false,
  });
  const [wanted, setWanted] = useState("");
  const steady = useSteady(useCoverage().origin, order);
  const sorted = useMemo(
    () => steady.order([...orderedBy(set, order.column, order.isAscending)], (one) => names[one]),
    [set, names, order, steady],
  );
  const text = wanted.trim().toLowerCase();
  const shown = useMemo(
    () =>
      text === "" ? sorted : sorted.filter((index) => names[index].toLowerCase().includes(text)),
    [sorted, names, text],
  );
  const sort = (column: Column | "name") =>
    setOrder((before) => ({
      column,
      isAscending: before.column === column ? !before.isAscending : column === "name",
    }));
  // Exact percentiles are asked for to see their last digits.
  const precision = set.frame.percentileError === 0 ? EXACT_DIGITS : undefined;
  const Arrow = order.isAscending ? ChevronUp : ChevronDown;
  const head = (column: Column | "name", name: string) => (
    <button
      key={column}
      type="button"
      onClick={() => sort(column)}
      aria-pressed={order.column === column}
    >
      {name}
      {order.column === column && <Arrow size={11} aria-hidden="true" />}
    </button>
  );
  return (
    <div className={css.list}>
      <div className={css.listHead}>
        <span>
          {head("name", "Series")}
          <Input
            value={wanted}
            change={setWanted}
            placeholder={`Search ${formatCount(names.length)} series`}
            aria-label="Find series"
            spellCheck={false}
          />
          {choice.isChosen && (
            <button type="button" className="accentText" onClick={choice.clear}>
              Show all
            </button>
          )}
          {choice.leftOut > 0 && <span>showing the top {formatCount(choice.lines.length)}</span>}
        </span>
        {COLUMNS.map(([column, name]) => head(column, name))}
      </div>
      <VirtualRows
        label="Series"
        count={shown.length}
        renderRow={(place) => {
          const index = shown[place];
          const colour = choice.colourOf(index);
          return (
            <button
              key={index}
              type="button"
              className={css.series}
              onClick={(event) =>
                choice.choose(index, event.shiftKey || event.ctrlKey || event.metaKey)
              }
              data-drawn={colour !== undefined || undefined}
              title="Click to show only this series; Ctrl-click to select several"
            >
              <span>
                <i style={{ background: colour ?? "transparent" }} />
                <span className="mono cut">{plainText(names[index])}</span>
              </span>
              {COLUMNS.map(([column]) => (
                <span key={column} className="number">
                  <Figure
                    value={set[column][index]}
                    interval={intervalOf(set, index, column)}
                    format={(value) => formatQuantity(value, units[index], precision)}
                    isCount={false}
                  />
                </span>
              ))}
            </button>
          );
        }}
      />
    </div>
  );
}
