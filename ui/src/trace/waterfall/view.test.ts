import { beforeEach, describe, expect, test } from "vitest";
import { generateTrace } from "../../../bench/traceGenerator";
import { writeSkeleton } from "../../../bench/skeletonWriter";
import { nanos } from "../../time/units";
import { prepareTrace } from "../loadedTrace";
import { readSkeleton } from "../skeleton";
import { viewFromUrl, viewKey, viewToUrl, type ViewSearch } from "../urlState";
import { NO_FILTER } from "./filter";
import { pressKey } from "./keyboard";
import { stripPlaces } from "./ScrollTrack";
import { WaterfallView } from "./view";
import { ROW_HEIGHT, visibleSpan } from "./viewState";

const trace = prepareTrace(readSkeleton(writeSkeleton(generateTrace(1, 1_000)).buffer));
const { skeleton, structure } = trace;
let view: WaterfallView;

const open = (search: ViewSearch) => {
  const opened = new WaterfallView(trace, viewFromUrl(trace, search));
  opened.resize(400, 800, 440);
  return opened;
};
beforeEach(() => (view = open({ c: "o" })));

const press = (key: string, shiftKey = false) =>
  pressKey(view, new Uint32Array(0), { key, shiftKey });
const url = (of = view) => viewToUrl(trace, of.snapshot(), of.isZoomed);

test("a server's span with the ID of its client's above it has a place in the URL of its own", () => {
  const row = { duration: 9, name: 0, service: 0, flags: 0, spanIdHigh: 0 };
  const ids = [1, 2, 3, 2, 4];
  const rows = ids.map((spanIdLow, index) => ({
    ...row,
    spanIdLow,
    depth: [0, 1, 2, 2, 3][index],
    start: index,
  }));
  const shared = prepareTrace(
    readSkeleton(
      writeSkeleton({
        traceId: "7b3f0e91c25d4a6688d1f4a02e9c5b17",
        startUnixNanos: 0n,
        services: ["a"],
        names: ["v"],
        rows,
      }).buffer,
    ),
  );
  for (const [selected, span] of [
    [1, "0000000000000002"],
    [3, "0000000000000002_"],
    [4, "0000000000000004"],
  ] as const) {
    const opened = new WaterfallView(shared, viewFromUrl(shared, { span }));
    expect(opened.snapshot().selected).toBe(selected);
    expect(viewToUrl(shared, opened.snapshot(), false).span).toBe(span);
  }
});

describe("rows", () => {
  test("only the rows of the viewport are visible", () => {
    expect(visibleSpan(view.snapshot())).toEqual({ first: 0, last: 19 });
    view.scrollTo(10 * ROW_HEIGHT + 1);
    expect(visibleSpan(view.snapshot())).toEqual({ first: 10, last: 30 });
    view.scrollTo(1e9);
    expect(visibleSpan(view.snapshot()).last).toBe(999);
  });

  test("stepping keeps the selection in view", () => {
    for (let i = 0; i < 25; i++) {
      press("ArrowDown");
    }
    expect(view.snapshot()).toMatchObject({ selected: 25, scrollTop: 26 * ROW_HEIGHT - 440 });
  });

  test("left folds, then goes to the parent; right unfolds, then goes to the child", () => {
    press("ArrowLeft");
    expect(view.snapshot().rows.count).toBe(1);
    press("ArrowRight");
    press("ArrowRight");
    expect(view.snapshot()).toMatchObject({ selected: 1, rows: { count: 1_000 } });
    press("ArrowLeft", true);
    press("ArrowLeft");
    expect(view.snapshot().selected).toBe(0);
  });

  test("folding over the selection selects what hides it", () => {
    view.select(500);
    view.toggle(0);
    expect(view.snapshot().selected).toBe(0);
  });

  test("e goes from error to error and opens what hides it", () => {
    view.fold(view.snapshot().folding.after([{ row: -1, does: "collapse" }]));
    press("e");
    const [first] = structure.errorRows;
    expect(view.snapshot().selected).toBe(first);
    expect(view.snapshot().rows.has(first)).toBe(true);
  });

  test("a jump leaves the filter and the root that would hide its span", () => {
    view.showOnly({ ...NO_FILTER, errors: true });
    const hidden =
      Array.from({ length: 1_000 }, (_, row) => row).find(
        (row) => !view.snapshot().mask?.isKept(row),
      ) ?? -1;
    view.jumpTo(hidden);
    expect(view.snapshot()).toMatchObject({ selected: hidden, filter: NO_FILTER });
    view.select(1);
    press("o");
    expect(view.snapshot().rows.rowAt(0)).toBe(1);
    view.jumpTo(999);
    expect(view.snapshot()).toMatchObject({ root: -1, selected: 999 });
  });

  test("the strip of the scroll bar has one mark a pixel", () => {
    const { rows } = view.snapshot();
    expect(
      stripPlaces(
        Uint32Array.from({ length: 1_000 }, (_, row) => row),
        rows,
        100,
      ),
    ).toEqual(Array.from({ length: 100 }, (_, y) => y));
    expect(stripPlaces(Uint32Array.of(0, 5, 999), rows, 100)).toEqual([0, 99]);
  });
});

describe("time", () => {
  test("w zooms in on the selection also when z has left the time under a resting pointer", () => {
    const row = skeleton.columns.start.findIndex(
      (from, at) =>
        from > skeleton.duration / 2 && skeleton.columns.duration[at] < skeleton.duration / 100,
    );
    view.pointer.set(nanos(0));
    view.select(row);
    press("z");
    press("w");
    const { window } = view.snapshot();
    const { start, duration } = skeleton.columns;
    expect(window.start).toBeLessThanOrEqual(start[row] + duration[row] / 2);
    expect(window.end).toBeGreaterThanOrEqual(start[row] + duration[row] / 2);
  });

  test("w zooms in on the selection and 0 shows everything again", () => {
    view.select(700);
    press("w");
    const { start, end } = view.snapshot().window;
    expect(end - start).toBeCloseTo(skeleton.duration / 1.5, 0);
    expect(start).toBeGreaterThanOrEqual(0);
    press("0");
    expect(view.snapshot().window).toEqual({ start: 0, end: skeleton.duration });
  });

  test("a span as root shows its own time", () => {
    view.select(700);
    press("o");
    const { start } = skeleton.columns;
    expect(view.snapshot().window.start).toBeCloseTo(start[700], 0);
    expect(view.isZoomed).toBe(false);
    press("o");
    expect(view.snapshot().window).toEqual({ start: 0, end: skeleton.duration });
  });

  test("m marks a span's start, m again measures to the next one's", () => {
    const { start, duration } = skeleton.columns;
    view.select(10);
    press("m");
    expect(view.snapshot().measure).toEqual({ from: start[10], to: undefined });
    press("m");
    expect(view.snapshot().measure).toEqual({ from: start[10], to: start[10] + duration[10] });
    press("Escape");
    expect(view.snapshot().measure).toBeUndefined();
  });

  test("a mark near the end of the span under the pointer is set exactly there", () => {
    const { duration } = skeleton.columns;
    view.hover(0);
    view.pointer.set(nanos(duration[0] * 0.995));
    press("m");
    view.pointer.set(nanos(duration[0] * 0.5 + 0.4));
    press("m");
    expect(view.snapshot().measure).toEqual({
      from: duration[0],
      to: Math.round(duration[0] * 0.5 + 0.4),
    });
  });

  test("unknown keys are left to others", () =>
    expect([press("q"), press("Tab"), press("i")]).toEqual([false, false, false]));
});

describe("the URL", () => {
  test("brings the same picture back", () => {
    view.toggle(structure.parent[900]);
    view.fold(view.snapshot().folding.after([{ row: structure.parent[500], does: "collapse" }]));
    view.select(3);
    view.zoomBy(0.25, 1_000);
    view.showOnly({ ...NO_FILTER, hidden: [skeleton.services[1]] });
    view.togglePath();
    view.mark();
    view.scrollTo(205);
    const search = url();
    const again = open(search);
    expect(viewKey(url(again))).toBe(viewKey(search));
    const { rows, scrollTop, selected, window } = again.snapshot();
    expect({ count: rows.count, scrollTop, selected }).toEqual({
      count: view.snapshot().rows.count,
      scrollTop: 205,
      selected: 3,
    });
    expect(window.start).toBeCloseTo(view.snapshot().window.start, 0);
  });

  test("is left alone by a view at its defaults", () =>
    expect(Object.values(url(open({}))).every((value) => value === undefined)).toBe(true));

  test("that names a span shows it, whatever is folded at first", () => {
    const search = { span: url((view.select(777), view)).span };
    expect(open(search).snapshot().rows.has(777)).toBe(true);
  });

  test("with IDs of another trace does no harm", () => {
    const odd = open({
      span: "f".repeat(16),
      root: "f".repeat(16),
      c: `${"f".repeat(16)}r,x`,
      top: `${"f".repeat(16)}.3`,
      hide: "%zz",
    });
    expect(odd.snapshot()).toMatchObject({ selected: -1, root: -1 });
  });
});
