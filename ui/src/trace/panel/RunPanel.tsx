import { CircleAlert, X } from "lucide-react";
import { Button } from "../../controls/Button";
import { plainText } from "../../controls/plainText";
import { Chip, ServiceSquare } from "../../controls/text";
import { formatCount, formatDuration, formatOffset, formatPercent } from "../../time/format";
import type { RunSummary } from "../repeats";
import { FLAG_ERROR } from "../skeleton";
import type { WaterfallView } from "../waterfall/view";
import css from "./panel.module.css";

const SHOWN = 20;

interface RunPanelProps {
  readonly view: WaterfallView;
  readonly row: number;
  readonly run: RunSummary;
  readonly close: () => void;
}

/** Totals of a run of repeats, and its longest calls. */
export function RunPanel({ view, row, run, close }: RunPanelProps) {
  const { services, names, columns, duration } = view.trace.skeleton;
  const slowest = Array.from(run.members)
    .sort((a, b) => columns.duration[b] - columns.duration[a])
    .slice(0, SHOWN);
  return (
    <>
      <header className={css.head}>
        <div>
          <ServiceSquare service={services[columns.service[row]]} size={10} />
          <h2>
            ×{formatCount(run.members.length)} {plainText(names[columns.name[row]])}
          </h2>
          {run.errorCount > 0 && (
            <Chip tone="error">
              <CircleAlert size={12} aria-hidden="true" />
              {formatCount(run.errorCount)}
            </Chip>
          )}
          <span className="grow" />
          <Button variant="ghost" icon onClick={close} aria-label="Close" title="Close (i)">
            <X size={14} aria-hidden="true" />
          </Button>
        </div>
        <div className={css.ids}>
          <span className="text2">{plainText(services[columns.service[row]])}</span>
          <span className="text3">consecutive calls of the same operation</span>
        </div>
      </header>
      <dl className={css.facts}>
        <div>
          <dt>Starts at</dt>
          <dd>{formatOffset(run.start)}</dd>
        </div>
        <div>
          <dt>Sum</dt>
          <dd title={`${formatCount(run.sum)} ns`}>{formatDuration(run.sum)}</dd>
        </div>
        <div>
          <dt>% of trace</dt>
          <dd>{formatPercent(run.sum, duration)}</dd>
        </div>
        <div>
          <dt>p50</dt>
          <dd>{formatDuration(run.p50)}</dd>
        </div>
        <div>
          <dt>p99</dt>
          <dd>{formatDuration(run.p99)}</dd>
        </div>
      </dl>
      <section className={css.section}>
        <h3>
          Longest calls{" "}
          <Button
            variant="ghost"
            onClick={() => view.toggle(row)}
            title="Show each call in its own row (→)"
          >
            Expand
          </Button>
        </h3>
        {slowest.map((member) => (
          <button
            key={member}
            type="button"
            className={`${css.neighbour} ${css.member}`}
            onClick={() => view.jumpTo(member)}
          >
            <span className="mono text3">{formatOffset(columns.start[member])}</span>
            <i
              style={{ width: `${(100 * columns.duration[member]) / Math.max(1, run.longest)}%` }}
            />
            <span className="number">{formatDuration(columns.duration[member])}</span>
            <span className="errorText">
              {(columns.flags[member] & FLAG_ERROR) !== 0 && (
                <CircleAlert size={12} aria-label="error" />
              )}
            </span>
          </button>
        ))}
      </section>
    </>
  );
}
