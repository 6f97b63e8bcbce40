import type { WaterfallTimes } from "../test/support/measure";

/** Waterfall targets by span count: scrolling in frames per second, heap in MB, the rest in ms. */
const TARGETS: Readonly<Record<number, Readonly<Partial<Record<keyof WaterfallTimes, number>>>>> = {
  10_000: {
    firstRows: 200,
    interactive: 250,
    heap: 40,
    scrollRate: 60,
    longestFrame: 33,
    fold: 16,
    find: 50,
  },
  100_000: {
    firstRows: 400,
    interactive: 600,
    heap: 80,
    scrollRate: 55,
    longestFrame: 50,
    fold: 50,
    find: 100,
  },
  1_000_000: {
    firstRows: 1_000,
    interactive: 2_500,
    heap: 200,
    scrollRate: 50,
    longestFrame: 100,
    fold: 150,
    find: 500,
  },
};

const NAMES: Readonly<Record<keyof WaterfallTimes, readonly [name: string, unit: string]>> = {
  rows: ["rows in the page", ""],
  firstRows: ["first rows", "ms"],
  interactive: ["a key moves the selection", "ms"],
  heap: ["heap, buffers included", "MB"],
  scrollRate: ["scrolling", "frames/s"],
  longestFrame: ["scrolling, the longest frame", "ms"],
  scrollUpRate: ["scrolling up", "frames/s"],
  flingRate: ["scrolling, 100 px a frame", "frames/s"],
  zoomRate: ["zooming", "frames/s"],
  fold: ["fold a row", "ms"],
  unfoldAll: ["unfold all", "ms"],
  find: ["find", "ms"],
};

/** One measure of a trace, with its target. */
interface Figure {
  readonly measure: string;
  readonly value: number;
  readonly unit: string;
  /** Such as `< 200`; empty where there is none. */
  readonly target: string;
}

export function figuresOf(spanCount: number, times: WaterfallTimes): Figure[] {
  return (Object.keys(NAMES) as (keyof WaterfallTimes)[]).map((key) => {
    const [measure, unit] = NAMES[key];
    const target = TARGETS[spanCount]?.[key];
    return {
      measure,
      unit,
      value: times[key],
      target: target === undefined ? "" : `${key === "scrollRate" ? ">=" : "<"} ${target}`,
    };
  });
}
