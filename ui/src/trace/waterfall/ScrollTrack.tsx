import { useLayoutEffect, useRef, type PointerEvent } from "react";
import { usePalette } from "../../app/theme";
import { contextFor } from "../../styles/canvas";
import { upperBound } from "../sorted";
import type { Rows } from "./rows";
import { useParts } from "./useView";
import type { WaterfallView } from "./view";
import { ROW_HEIGHT } from "./viewState";
import css from "./waterfall.module.css";

const THUMB_PIXELS_MIN = 24;
const TRACK_WIDTH = 10;

interface ScrollTrackProps {
  readonly view: WaterfallView;
  readonly hits: Uint32Array;
}

/**
 * The waterfall's own scroll bar. The browser's ends at a few ten million pixels; this one maps any number of rows to
 * its length. It also carries the strip of find hits (left) and errors (right).
 */
export function ScrollTrack({ view, hits }: ScrollTrackProps) {
  const { scrollTop, height, rows } = useParts(view, ["scrollTop", "height", "rows"]);
  const content = rows.count * ROW_HEIGHT;
  const needed = content > height;
  const thumb = needed ? Math.max(THUMB_PIXELS_MIN, (height * height) / content) : height;
  const travel = Math.max(1, height - thumb);
  const range = Math.max(1, content - height);

  const onPointerDown = (event: PointerEvent<HTMLDivElement>) => {
    const y = event.clientY - event.currentTarget.getBoundingClientRect().top;
    const top = (scrollTop / range) * travel;
    const grip = y >= top && y <= top + thumb ? y - top : thumb / 2;
    event.currentTarget.setPointerCapture(event.pointerId);
    event.currentTarget.dataset.grip = String(grip);
    view.scrollTo(((y - grip) / travel) * range);
  };
  const onPointerMove = (event: PointerEvent<HTMLDivElement>) => {
    if (event.currentTarget.hasPointerCapture(event.pointerId)) {
      const y = event.clientY - event.currentTarget.getBoundingClientRect().top;
      view.scrollTo(((y - Number(event.currentTarget.dataset.grip)) / travel) * range);
    }
  };
  return (
    <div
      className={css.track}
      role="scrollbar"
      aria-label="Rows"
      aria-controls="span-rows"
      aria-orientation="vertical"
      aria-valuemin={0}
      aria-valuemax={Math.max(0, rows.count - Math.floor(height / ROW_HEIGHT))}
      aria-valuenow={Math.round(scrollTop / ROW_HEIGHT)}
      onPointerDown={onPointerDown}
      onPointerMove={onPointerMove}
    >
      {needed && (
        <div
          className={css.thumb}
          style={{ height: thumb, transform: `translateY(${(scrollTop / range) * travel}px)` }}
        />
      )}
      <Strip view={view} hits={hits} rows={rows} height={height} />
    </div>
  );
}

interface StripProps extends ScrollTrackProps {
  readonly rows: Rows;
  readonly height: number;
}

function Strip({ view, hits, rows, height }: StripProps) {
  const canvas = useRef<HTMLCanvasElement>(null);
  const { selected } = useParts(view, ["selected"]);
  const palette = usePalette();
  useLayoutEffect(() => {
    const context = canvas.current && contextFor(canvas.current, TRACK_WIDTH, height);
    if (context) {
      context.clearRect(0, 0, TRACK_WIDTH, height);
      context.fillStyle = palette.error;
      stripPlaces(view.trace.structure.errorRows, rows, height).forEach((y) =>
        context.fillRect(5, y, 4, 2),
      );
      context.fillStyle = palette.accent;
      stripPlaces(hits, rows, height).forEach((y) => context.fillRect(1, y, 4, 2));
      context.fillStyle = palette.text;
      stripPlaces(Uint32Array.of(...(selected < 0 ? [] : [selected])), rows, height).forEach((y) =>
        context.fillRect(1, y - 1, 8, 3),
      );
    }
  }, [view, hits, rows, height, palette, selected]);
  return <canvas ref={canvas} aria-hidden="true" />;
}

/** The pixels on which rows fall, each once: a step a pixel, however many rows there are. */
export function stripPlaces(wanted: Uint32Array, rows: Rows, height: number): number[] {
  const pixelsPerRow = Math.min(ROW_HEIGHT, height / Math.max(1, rows.count));
  const places: number[] = [];
  for (let at = 0; at < wanted.length;) {
    const y = Math.floor(rows.indexOf(wanted[at]) * pixelsPerRow);
    places.push(y);
    const nextIndex = Math.ceil((y + 1) / pixelsPerRow);
    at =
      nextIndex >= rows.count
        ? wanted.length
        : Math.max(at + 1, upperBound(wanted, rows.rowAt(nextIndex) - 1));
  }
  return places;
}
