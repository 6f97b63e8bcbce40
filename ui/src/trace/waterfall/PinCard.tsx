import { useSyncExternalStore } from "react";
import { plainText } from "../../controls/plainText";
import { formatCount, formatOffset } from "../../time/format";
import type { RowMarks } from "./marks";
import { useParts } from "./useView";
import type { WaterfallView } from "./view";
import { ROW_HEIGHT } from "./viewState";
import css from "./waterfall.module.css";

const NEAR_PIXELS = 5;
const SHOWN = 4;
const CARD_WIDTH = 380;

interface PinCardProps {
  readonly view: WaterfallView;
  readonly marks: ReadonlyMap<number, RowMarks>;
}

/** The log records under the pointer, below their row so that nothing of it is covered. The side panel has them all. */
export function PinCard({ view, marks }: PinCardProps) {
  const time = useSyncExternalStore(view.pointer.subscribe, view.pointer.get);
  const { hovered, rows, scrollTop, height, width } = useParts(view, [
    "hovered",
    "rows",
    "scrollTop",
    "height",
    "width",
  ]);
  const pins = marks.get(hovered)?.pins;
  if (time === undefined || pins === undefined) {
    return null;
  }
  const { scale } = view;
  const x = scale.x(time);
  const near = pins.filter((pin) => Math.abs(scale.x(pin.time) - x) <= NEAR_PIXELS);
  if (near.length === 0) {
    return null;
  }
  const top = rows.indexOf(hovered) * ROW_HEIGHT - scrollTop;
  const isLow = top > height / 2;
  return (
    <div
      className={css.card}
      style={{
        left: Math.max(0, Math.min(x, width - CARD_WIDTH)),
        width: CARD_WIDTH,
        ...(isLow ? { bottom: height - top } : { top: top + ROW_HEIGHT }),
      }}
      aria-hidden="true"
    >
      {near.slice(0, SHOWN).map((pin, index) => (
        <p key={index} data-severity={pin.severity}>
          <span>{formatOffset(pin.time)}</span>
          {plainText(pin.text)}
        </p>
      ))}
      {near.length > SHOWN && (
        <p>
          <span>and {formatCount(near.length - SHOWN)} more</span>
        </p>
      )}
    </div>
  );
}
