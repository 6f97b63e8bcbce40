import { useRef, useState, type KeyboardEvent, type PointerEvent } from "react";
import { formatRough, formatChartTime } from "../time/format";
import { firstBox, shifted, tallyIn, type Box, type Shift } from "./box";
import {
  boxOf,
  CORNER,
  cursorOf,
  dragged,
  gripAt,
  rectangleOf,
  type Grip,
  type Rectangle,
} from "./boxDrag";
import type { Heat } from "./heat";
import type { PlotScale } from "./plotScale";
import { Count, Errors, Quantile } from "./TallyFigures";
import css from "./traces.module.css";

interface BoxLayerProps {
  readonly heat: Heat;
  readonly scale: PlotScale;
  /** Whether a box also selects a duration range; otherwise it selects only a time range. */
  readonly hasDurations: boolean;
  readonly box: Box | undefined;
  /** Undefined clears it. */
  readonly select: (box: Box | undefined) => void;
  readonly label: string;
  /** Actions on the selection box. */
  readonly children?: React.ReactNode;
}

interface Drag {
  readonly grip: Grip;
  readonly from: Rectangle;
  readonly x: number;
  readonly y: number;
  readonly now: Rectangle;
}

/** Over a plot: a box is drawn, moved and resized with the pointer or with the arrow keys. */
export function BoxLayer({
  heat,
  scale,
  hasDurations,
  box,
  select,
  label,
  children,
}: BoxLayerProps) {
  const layer = useRef<HTMLDivElement>(null);
  const [drag, setDrag] = useState<Drag>();
  const [pointer, setPointer] = useState<{ readonly x: number; readonly y: number }>();
  const drawn = drag && boxOf(drag.now, scale, heat, hasDurations);
  const shown = drag ? drawn : box;
  const rectangle = shown && rectangleOf(shown, scale);

  const place = (event: PointerEvent) => {
    const bounds = layer.current?.getBoundingClientRect();
    return { x: event.clientX - (bounds?.left ?? 0), y: event.clientY - (bounds?.top ?? 0) };
  };
  const down = (event: PointerEvent<HTMLDivElement>) => {
    if (event.button !== 0 || (event.target as Element).closest("button")) {
      return;
    }
    event.currentTarget.setPointerCapture(event.pointerId);
    const { x, y } = place(event);
    const grip = rectangle && gripAt(rectangle, x, y, hasDurations);
    const from = grip && rectangle ? rectangle : { x0: x, y0: y, x1: x, y1: y };
    setDrag({ grip: grip ?? CORNER, from, x, y, now: from });
  };
  const move = (event: PointerEvent<HTMLDivElement>) => {
    const { x, y } = place(event);
    setPointer({ x, y });
    if (drag) {
      setDrag({ ...drag, now: dragged(drag.from, drag.grip, x - drag.x, y - drag.y) });
    }
  };
  const up = () => {
    setDrag(undefined);
    if (drag && (drawn || box)) {
      select(drawn);
    }
  };
  const onKeyDown = (event: KeyboardEvent) => {
    const by = SHIFTS[`${event.shiftKey ? "Shift+" : ""}${event.key}`];
    if (event.target !== layer.current || (!by && event.key !== "Enter")) {
      return;
    }
    // These keys belong to the plot that has the focus, also while it has nothing to mark.
    event.preventDefault();
    if (heat.isEmpty) {
      return;
    }
    if (by && box) {
      select(shifted(box, by, heat));
    } else if (!by && !box) {
      select(firstBox(heat, hasDurations));
    }
  };
  const grip =
    drag?.grip ?? (pointer && rectangle && gripAt(rectangle, pointer.x, pointer.y, hasDurations));
  return (
    <div
      ref={layer}
      className={css.boxLayer}
      style={{ cursor: cursorOf(grip) }}
      tabIndex={0}
      role="group"
      aria-label={`${label}. Enter selects a region, arrow keys move it, Shift and arrow keys resize it.`}
      onPointerDown={down}
      onPointerMove={move}
      onPointerUp={up}
      onPointerCancel={() => setDrag(undefined)}
      onPointerLeave={() => setPointer(undefined)}
      onKeyDown={onKeyDown}
    >
      {rectangle && (
        <div
          className={css.brush}
          style={{
            left: rectangle.x0,
            top: rectangle.y0,
            width: rectangle.x1 - rectangle.x0,
            height: rectangle.y1 - rectangle.y0,
          }}
        >
          {!drag && <i />}
        </div>
      )}
      {shown && rectangle && !drag && children && (
        <div className={css.brushFloat} style={floatPlace(rectangle, scale)}>
          <b className="strong">
            <Count
              tally={tallyIn(shown, heat)}
              range={shown}
              place="headline"
            >{` ${heat.items}`}</Count>
          </b>
          <p>
            {formatChartTime(shown.start)} to {formatChartTime(shown.end)}
          </p>
          {shown.durations && (
            <p>
              {formatRough(shown.durations.from)} to {formatRough(shown.durations.to)}
            </p>
          )}
          <div>{children}</div>
        </div>
      )}
      {pointer && !drag && !grip && (
        <Readout heat={heat} scale={scale} hasDurations={hasDurations} {...pointer} />
      )}
    </div>
  );
}

const STILL: Shift = { start: 0, end: 0, from: 0, to: 0 };
const SHIFTS: Readonly<Record<string, Shift>> = {
  ArrowLeft: { ...STILL, start: -1, end: -1 },
  ArrowRight: { ...STILL, start: 1, end: 1 },
  ArrowUp: { ...STILL, from: 2, to: 2 },
  ArrowDown: { ...STILL, from: -2, to: -2 },
  "Shift+ArrowLeft": { ...STILL, end: -1 },
  "Shift+ArrowRight": { ...STILL, end: 1 },
  "Shift+ArrowUp": { ...STILL, to: 2 },
  "Shift+ArrowDown": { ...STILL, to: -2 },
};

const FLOAT_PIXELS = 216;

function floatPlace(box: Rectangle, scale: PlotScale): React.CSSProperties {
  const top = Math.max(0, Math.min(box.y0 - 4, scale.height - 104));
  return box.x1 + FLOAT_PIXELS < scale.width
    ? { left: box.x1 + 10, top }
    : { right: Math.max(4, scale.width - box.x0 + 10), top };
}

interface ReadoutProps {
  readonly heat: Heat;
  readonly scale: PlotScale;
  readonly hasDurations: boolean;
  readonly x: number;
  readonly y: number;
}

/** Shows the values under the pointer. */
function Readout({ heat, scale, hasDurations, x, y }: ReadoutProps) {
  if (x < scale.left || x > scale.right || y > scale.bottom || y < scale.top) {
    return null;
  }
  const column = Math.floor(Number(scale.timeAt(x) - heat.start) / heat.stepNanos);
  const box = hasDurations
    ? boxOf({ x0: x - 2, x1: x + 2, y0: y - 2, y1: y + 2 }, scale, heat, true)
    : undefined;
  const range = { start: heat.columnStart(column), end: heat.columnStart(column + 1) };
  const tally = box ? tallyIn({ ...box, ...range }, heat) : heat.tally(column, column + 1);
  const { count, errors } = tally;
  const figure = { tally, range, place: "tooltip" } as const;
  const quantile = (share: number) => (
    <Quantile
      heat={heat}
      share={share}
      columns={[column, column + 1]}
      range={range}
      place="tooltip"
    />
  );
  const side = x < scale.width / 2 ? { left: x + 14 } : { right: scale.width - x + 14 };
  return (
    <div
      className={css.readout}
      style={{ ...side, top: Math.max(0, Math.min(y - 8, scale.height - 64)) }}
      aria-hidden="true"
    >
      {formatChartTime(heat.columnStart(column))}
      {box?.durations && (
        <span>
          {formatRough(box.durations.from)} to {formatRough(box.durations.to)}
        </span>
      )}
      <b>
        <Count {...figure}>{` ${count === 1 ? heat.items.slice(0, -1) : heat.items}`}</Count>
      </b>
      {errors > 0 && (
        <span className="errorText">
          <Errors {...figure}>{" failed"}</Errors>
        </span>
      )}
      {!box && count > 0 && (
        <span>
          p50 {quantile(0.5)}, p99 {quantile(0.99)}
        </span>
      )}
    </div>
  );
}
