import { nanos, cssPixels, type CssPixels, type Nanos } from "../../time/units";
import type { LoadedTrace } from "../loadedTrace";
import { runsAround, summaryOf, type RunSummary } from "../repeats";
import { around, pan, within, wholeTrace, zoom, TimeScale, type TimeWindow } from "../timeScale";
import type { Spot } from "./drawNames";
import { selectsSpans, maskOf, NO_FILTER, type SpanFilter } from "./filter";
import { Folding } from "./folding";
import { markOfSpan, snapped, withMark } from "./measure";
import { Rows } from "./rows";
import { textOf, type RowText } from "./rowText";
import { ROW_HEIGHT, type Picture, type ViewState } from "./viewState";
import { Watched } from "./watched";

/**
 * The state of one waterfall, outside React so that scrolling and zooming touch only what they change. Confined to the
 * page's thread.
 */
export class WaterfallView {
  /** The pointer's position on the timeline. Separate from the state, because it changes without a redraw. */
  readonly pointer = new Watched<Nanos | undefined>(undefined);
  /** The clickable areas of the names, by the strip on which they are drawn. */
  readonly spots = new Map<number, readonly Spot[]>();
  private readonly state: Watched<ViewState>;
  private readonly summaries = new Map<number, RunSummary>();
  /** The scroll target, applied as soon as the size is known. */
  private top: Picture["top"];

  constructor(
    readonly trace: LoadedTrace,
    picture: Picture,
  ) {
    this.state = new Watched(
      this.pictured(picture, {
        hovered: -1,
        scrollTop: cssPixels(0),
        height: cssPixels(0),
        names: cssPixels(0),
        width: cssPixels(1),
      }),
    );
    this.top = picture.top;
  }

  readonly snapshot = (): ViewState => this.state.get();
  readonly subscribe = (listener: () => void): (() => void) => this.state.subscribe(listener);

  /** A run's summary; cached, because every frame needs it. */
  readonly summaryOf = (run: number): RunSummary => {
    const known =
      this.summaries.get(run) ??
      summaryOf(this.trace.skeleton, this.trace.structure, this.trace.repeats, run);
    this.summaries.set(run, known);
    return known;
  };

  readonly textOf = (row: number): RowText => {
    const { rows, folding } = this.snapshot();
    const run = rows.runAt(row);
    return textOf(
      this.trace,
      row,
      run < 0 ? undefined : this.summaryOf(run),
      folding.isCollapsed(row),
    );
  };

  /** Restores a saved view state. */
  restore(picture: Picture): void {
    this.state.set(this.pictured(picture, this.snapshot()));
    this.top = picture.top;
    this.scrollToTop();
  }

  private pictured(
    picture: Picture,
    place: Pick<ViewState, "hovered" | "scrollTop" | "height" | "names" | "width">,
  ): ViewState {
    const filter = picture.filter ?? NO_FILTER;
    const mask = maskOf(this.trace, filter);
    const folding = picture.folding ?? firstFolding(this.trace, filter);
    const root = picture.root ?? -1;
    return {
      ...place,
      filter,
      mask,
      folding,
      root,
      rows: Rows.of(this.trace, { folding, mask, root }),
      window: picture.window ?? this.wholeOf(root),
      showPath: picture.showPath ?? true,
      measure: picture.measure,
      selected: picture.selected ?? -1,
    };
  }

  get scale(): TimeScale {
    return new TimeScale(this.snapshot().window, this.snapshot().width);
  }

  resize(names: number, width: number, height: number): void {
    const first = this.snapshot().height === 0;
    this.set({ names: cssPixels(names), width: cssPixels(width), height: cssPixels(height) });
    if (first && height > 0) {
      this.scrollToTop();
    } else {
      this.scrollTo(this.snapshot().scrollTop);
    }
  }

  hover(row: number): void {
    if (row !== this.snapshot().hovered) {
      this.set({ hovered: row });
    }
  }

  // ---- rows

  scrollTo(top: number): void {
    const scrollTop = scrollableTo(top, this.snapshot());
    if (scrollTop !== this.snapshot().scrollTop) {
      this.set({ scrollTop });
    }
  }

  scrollBy(pixels: number): void {
    this.scrollTo(this.snapshot().scrollTop + pixels);
  }

  private scrollToTop(): void {
    const { rows, selected } = this.snapshot();
    if (this.top !== undefined) {
      this.scrollTo(rows.indexOf(this.top.row) * ROW_HEIGHT + this.top.pixels);
    } else if (selected >= 0) {
      this.center(selected);
    }
  }

  private center(row: number): void {
    this.scrollTo(this.snapshot().rows.indexOf(row) * ROW_HEIGHT - this.snapshot().height / 2);
  }

  /** Selects a row and brings it into view; -1 selects none. */
  select(row: number): void {
    const { rows, scrollTop, height } = this.snapshot();
    const top = rows.indexOf(row) * ROW_HEIGHT;
    const inView = Math.min(top, Math.max(scrollTop, top + ROW_HEIGHT - height));
    this.set({
      selected: row,
      scrollTop: row < 0 ? scrollTop : scrollableTo(inView, this.snapshot()),
    });
  }

  /** Selects a span, expands the rows that hide it, and centres it if it was out of view. */
  jumpTo(row: number): void {
    this.reveal(row);
    const { rows, scrollTop, height } = this.snapshot();
    const top = rows.indexOf(row) * ROW_HEIGHT;
    if (top < scrollTop || top + ROW_HEIGHT > scrollTop + height) {
      this.center(row);
    }
    this.select(row);
  }

  private reveal(row: number): void {
    const { mask, root } = this.snapshot();
    if (mask && !mask.isKept(row)) {
      this.showOnly(NO_FILTER);
    }
    if (root >= 0 && (row < root || row >= root + this.trace.structure.subtreeSize[root])) {
      this.openAsRoot(-1);
    }
    this.fold(this.snapshot().folding.reveal(row));
  }

  /** Moves the selection by places of the display. */
  step(by: number): void {
    const { rows, selected } = this.snapshot();
    if (rows.count > 0) {
      const from = selected < 0 ? (by > 0 ? -1 : rows.count) : rows.indexOf(selected);
      this.select(rows.rowAt(Math.min(Math.max(0, from + by), rows.count - 1)));
    }
  }

  fold(folding: Folding): void {
    if (folding !== this.snapshot().folding) {
      this.choose({ folding });
    }
  }

  /** Expands or collapses a visible row: the run that it represents, or its descendants. */
  toggle(row: number): void {
    const { folding, rows } = this.snapshot();
    this.fold(folding.after([{ row, does: rows.runAt(row) >= 0 ? "run" : "toggle" }]));
  }

  /** The run that was spread out and has the row as a member; -1 for none. */
  private spreadRunOf(row: number): number {
    const {
      structure: { parent },
      repeats,
    } = this.trace;
    const run = runsAround(repeats, row)[0] ?? -1;
    return run >= 0 &&
      parent[repeats.first[run]] === parent[row] &&
      this.snapshot().rows.runAt(repeats.first[run]) < 0
      ? run
      : -1;
  }

  /** Folds the repeats that a row is one of into one row again; false where it is none. */
  foldRunOf(row: number): boolean {
    const run = this.spreadRunOf(row);
    if (run >= 0) {
      this.fold(
        this.snapshot().folding.after([{ row: this.trace.repeats.first[run], does: "run" }]),
      );
    }
    return run >= 0;
  }

  showOnly(filter: SpanFilter): void {
    const { filter: before, folding: kept } = this.snapshot();
    const folding =
      selectsSpans(before) === selectsSpans(filter) ? kept : firstFolding(this.trace, filter);
    this.choose({ filter, mask: maskOf(this.trace, filter), folding });
  }

  /** Shows only a span and its descendants; -1 shows the whole trace again. */
  openAsRoot(row: number): void {
    this.choose({ root: row, window: this.wholeOf(row) });
  }

  private choose(change: Partial<ViewState>): void {
    const next = { ...this.snapshot(), ...change };
    const rows = Rows.of(this.trace, next);
    const selected =
      next.selected < 0 || rows.count === 0 || rows.has(next.selected)
        ? next.selected
        : rows.rowAt(Math.max(0, rows.holderOf(next.selected)));
    this.state.set({
      ...next,
      rows,
      selected,
      scrollTop: scrollableTo(next.scrollTop, { rows, height: next.height }),
    });
  }

  // ---- time

  showTime({ start, end }: TimeWindow): void {
    // To the tenth of a nanosecond that a URL has, so that a copied one shows the same pixels.
    this.set({
      window: { start: nanos(Math.round(start * 10) / 10), end: nanos(Math.round(end * 10) / 10) },
    });
  }

  /** The time window of the trace, or of the span shown as its root. */
  private wholeOf(root: number): TimeWindow {
    const { skeleton, structure } = this.trace;
    if (root < 0) {
      return wholeTrace(skeleton.duration);
    }
    const start = skeleton.columns.start[root];
    return within(start, Math.max(1, structure.lastEnd[root] - start), skeleton.duration);
  }

  get isZoomed(): boolean {
    const { window, root } = this.snapshot();
    const whole = this.wholeOf(root);
    return window.start !== whole.start || window.end !== whole.end;
  }

  fitAll(): void {
    this.showTime(this.wholeOf(this.snapshot().root));
  }

  fitRow(row: number): void {
    const { start, duration } = this.trace.skeleton.columns;
    this.showTime(
      around(start[row], duration[row], this.trace.skeleton.duration, this.snapshot().width),
    );
  }

  zoomBy(factor: number, about = this.pointed ?? this.middle): void {
    this.showTime(
      zoom(
        this.snapshot().window,
        factor,
        about,
        this.trace.skeleton.duration,
        this.snapshot().width,
      ),
    );
  }

  /** Pans by a fraction of the visible window. */
  panBy(share: number): void {
    const { start, end } = this.snapshot().window;
    this.showTime(pan(this.snapshot().window, share * (end - start), this.trace.skeleton.duration));
  }

  /** The time under the pointer; undefined also where the display has gone elsewhere since the pointer moved. */
  private get pointed(): Nanos | undefined {
    const { window } = this.snapshot();
    const time = this.pointer.get();
    return time !== undefined && time >= window.start && time <= window.end ? time : undefined;
  }

  private get middle(): number {
    const { selected, window } = this.snapshot();
    if (selected >= 0) {
      const { start, duration } = this.trace.skeleton.columns;
      const center = start[selected] + duration[selected] / 2;
      if (center >= window.start && center <= window.end) {
        return center;
      }
    }
    return (window.start + window.end) / 2;
  }

  togglePath(): void {
    this.set({ showPath: !this.snapshot().showPath });
  }

  /** Marks the time under the pointer, else the selected span's; a second mark measures the time between. */
  mark(): void {
    const { measure, hovered, selected } = this.snapshot();
    const pointed = this.pointer.get();
    if (pointed !== undefined) {
      this.set({ measure: withMark(measure, snapped(this.trace, this.scale, pointed, hovered)) });
    } else if (selected >= 0) {
      this.set({ measure: withMark(measure, markOfSpan(this.trace, measure, selected)) });
    }
  }

  clearMeasure(): void {
    this.set({ measure: undefined });
  }

  private set(change: Partial<ViewState>): void {
    this.state.set({ ...this.snapshot(), ...change });
  }
}

/** The nearest distance from the top that leaves no room below the last row. */
function scrollableTo(
  top: number,
  { rows, height }: Pick<ViewState, "rows" | "height">,
): CssPixels {
  return cssPixels(Math.min(Math.max(0, top), Math.max(0, rows.count * ROW_HEIGHT - height)));
}

/** When the filter selects spans, all of them are visible: only repeats are collapsed. */
export function firstFolding(trace: LoadedTrace, filter: SpanFilter): Folding {
  return selectsSpans(filter) ? Folding.open(trace) : Folding.first(trace);
}
