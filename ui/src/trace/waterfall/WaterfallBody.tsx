import { useEffect, useLayoutEffect, useRef } from "react";
import type { RowMarks } from "./marks";
import { PinCard } from "./PinCard";
import { usePointer } from "./pointer";
import { RowStrips } from "./RowStrips";
import { ScrollTrack } from "./ScrollTrack";
import { SpanRow } from "./SpanRow";
import { useParts, useRested, useView } from "./useView";
import { useWaterfallKeys } from "./useWaterfallKeys";
import type { WaterfallView } from "./view";
import { ROW_HEIGHT, visibleSpan, type ViewState } from "./viewState";
import css from "./waterfall.module.css";

interface WaterfallBodyProps {
  readonly view: WaterfallView;
  readonly marks: ReadonlyMap<number, RowMarks>;
  readonly hits: Uint32Array;
  readonly find: string;
}

/** The visible rows as pictures, an ARIA tree grid of them above, and a scroll bar for any number of rows. */
export function WaterfallBody({ view, marks, hits, find }: WaterfallBodyProps) {
  const body = useRef<HTMLDivElement>(null);
  const timeline = useRef<HTMLDivElement>(null);
  useMeasure(view, body, timeline);
  usePointer(view, body);
  useWaterfallKeys(view, hits, body);
  const { rows } = useParts(view, ["rows"]);
  const active = useView(view, activeRow);
  return (
    <div ref={body} className={css.body}>
      <RowStrips view={view} marks={marks} find={find} />
      <div
        className={css.rows}
        id="span-rows"
        role="treegrid"
        aria-label="Spans"
        aria-rowcount={rows.count}
        aria-activedescendant={active >= 0 ? `span-row-${active}` : undefined}
        tabIndex={0}
        data-waterfall
      >
        <VisibleRows view={view} />
      </div>
      <div ref={timeline} className={css.timeline} />
      <div className={css.cards}>
        <PinCard view={view} marks={marks} />
      </div>
      <ScrollTrack view={view} hits={hits} />
    </div>
  );
}

/** The selected row, if it is in the page. */
function activeRow(state: ViewState): number {
  const { first, last } = visibleSpan(state);
  const index = state.rows.indexOf(state.selected);
  return index >= first && index <= last ? state.selected : -1;
}

/** The rows as assistive technology, pointer and tests find them. */
function VisibleRows({ view }: Pick<WaterfallBodyProps, "view">) {
  const state = useRested(view, ROW_PARTS);
  const { rows, folding, scrollTop, selected } = state;
  const { first, last } = visibleSpan(state);
  const visible = [];
  for (let index = first; index <= last; index++) {
    const row = rows.rowAt(index);
    const run = rows.runAt(row);
    visible.push(
      <SpanRow
        key={row}
        trace={view.trace}
        row={row}
        rowIndex={index + 1}
        top={index * ROW_HEIGHT - scrollTop}
        run={run < 0 ? undefined : view.summaryOf(run)}
        isCollapsed={folding.isCollapsed(row)}
        selected={row === selected}
      />,
    );
  }
  return visible;
}

const ROW_PARTS = ["rows", "folding", "height", "selected"] as const;

function useMeasure(
  view: WaterfallView,
  body: React.RefObject<HTMLDivElement | null>,
  timeline: React.RefObject<HTMLDivElement | null>,
): void {
  useLayoutEffect(() => {
    const measure = () =>
      view.resize(
        timeline.current?.offsetLeft ?? 0,
        timeline.current?.clientWidth ?? 0,
        body.current?.clientHeight ?? 0,
      );
    measure();
    const observer = new ResizeObserver(measure);
    if (body.current && timeline.current) {
      observer.observe(body.current);
      observer.observe(timeline.current);
    }
    return () => observer.disconnect();
  }, [view, body, timeline]);
  useEffect(() => {
    body.current?.querySelector<HTMLElement>("[data-waterfall]")?.focus({ preventScroll: true });
  }, [body]);
}
