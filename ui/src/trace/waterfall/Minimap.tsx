import { useLayoutEffect, useRef, type PointerEvent } from "react";
import { contextFor } from "../../styles/canvas";
import { useSize } from "../../styles/useSize";
import { nanos } from "../../time/units";
import { pan, within } from "../timeScale";
import { drawMinimap, MINIMAP_EDGE, MINIMAP_INSET, minimapRowHeight } from "./drawMinimap";
import { useTracePalette } from "../useTracePalette";
import { useParts } from "./useView";
import type { WaterfallView } from "./view";
import { visibleSpan, ROW_HEIGHT } from "./viewState";
import css from "./waterfall.module.css";

/** The whole trace at a glance. The frame is the visible time and the visible rows: drag it to pan, its handles to zoom. */
export function Minimap({ view }: { readonly view: WaterfallView }) {
  const canvas = useRef<HTMLCanvasElement>(null);
  const box = useRef<HTMLDivElement>(null);
  const { width, height } = useSize(box);
  const palette = useTracePalette(view.trace.skeleton);
  useLayoutEffect(() => {
    const context = canvas.current && width > 0 && contextFor(canvas.current, width, height);
    if (context) {
      drawMinimap(context, view.trace, width, height, palette);
    }
  }, [view, width, height, palette]);
  const center = (event: PointerEvent<HTMLDivElement>) => {
    const { window } = view.snapshot();
    const duration = view.trace.skeleton.duration;
    const x = event.clientX - event.currentTarget.getBoundingClientRect().left;
    const time = ((x - MINIMAP_EDGE) / (width - 2 * MINIMAP_EDGE)) * duration;
    view.showTime(
      within(time - (window.end - window.start) / 2, window.end - window.start, duration),
    );
  };
  return (
    <div ref={box} className={css.minimap} onPointerDown={center} aria-hidden="true">
      <canvas ref={canvas} />
      {width > 0 && <Frame view={view} width={width} height={height} />}
    </div>
  );
}

interface FrameProps {
  readonly view: WaterfallView;
  readonly width: number;
  readonly height: number;
}

/** Smaller than this a frame could not be gripped. */
const FRAME_HEIGHT_MIN = 12;

function Frame({ view, width, height }: FrameProps) {
  const { window, ...place } = useParts(view, ["window", "scrollTop", "height", "rows"]);
  const { duration, rowCount } = view.trace.skeleton;
  const pixelsPerNano = (width - 2 * MINIMAP_EDGE) / Math.max(1, duration);
  const left = MINIMAP_EDGE + window.start * pixelsPerNano - 3;
  const right = MINIMAP_EDGE + Math.min(window.end, duration) * pixelsPerNano + 3;
  const rowHeight = minimapRowHeight(rowCount, height);
  const [top, bottom] = frameRows(place, rowHeight, height);

  const drag = (edge: "start" | "end" | "both") => ({
    onPointerDown: (event: PointerEvent<HTMLElement>) => {
      event.stopPropagation();
      event.currentTarget.setPointerCapture(event.pointerId);
    },
    onPointerMove: (event: PointerEvent<HTMLElement>) => {
      if (!event.currentTarget.hasPointerCapture(event.pointerId)) {
        return;
      }
      event.stopPropagation();
      const by = event.movementX / pixelsPerNano;
      if (edge === "both") {
        view.showTime(pan(window, by, duration));
        view.scrollBy((event.movementY / height) * place.rows.count * ROW_HEIGHT);
      } else {
        const smallest = duration / width;
        const start =
          edge === "start"
            ? Math.min(window.end - smallest, Math.max(0, window.start + by))
            : window.start;
        const end =
          edge === "end"
            ? Math.max(window.start + smallest, Math.min(duration, window.end + by))
            : window.end;
        view.showTime({ start: nanos(start), end: nanos(end) });
      }
    },
  });
  return (
    <>
      <div className={css.shade} style={{ left: 0, width: Math.max(0, left), top: 0, bottom: 0 }} />
      <div className={css.shade} style={{ left: right, right: 0, top: 0, bottom: 0 }} />
      <div
        className={css.frame}
        style={{ left, width: right - left, top, height: bottom - top }}
        {...drag("both")}
      >
        <i className={css.handle} {...drag("start")} />
        <i className={`${css.handle} ${css.handleEnd}`} {...drag("end")} />
      </div>
    </>
  );
}

/** From the first to the last visible row, with those that they hide. */
function frameRows(
  place: Parameters<typeof visibleSpan>[0],
  rowHeight: number,
  height: number,
): [top: number, bottom: number] {
  const { rows } = place;
  const { first, last } = visibleSpan(place);
  if (rows.count === 0 || (first === 0 && last === rows.count - 1)) {
    return [0, height - 1];
  }
  const end = last === rows.count - 1 ? height : MINIMAP_INSET + rows.rowAt(last + 1) * rowHeight;
  const top = Math.min(
    height - FRAME_HEIGHT_MIN,
    first === 0 ? 0 : MINIMAP_INSET + rows.rowAt(first) * rowHeight,
  );
  return [top, Math.min(height - 1, Math.max(top + FRAME_HEIGHT_MIN, end))];
}
