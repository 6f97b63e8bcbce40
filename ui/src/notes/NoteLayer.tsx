import { useParams } from "@tanstack/react-router";
import { Flag } from "lucide-react";
import { useEffect, useEffectEvent, useRef, useState } from "react";
import type { Note, NoteContent } from "../api/notes";
import { Button } from "../controls/Button";
import type { ResolvedRange } from "../time/range";
import { unixNanos } from "../time/units";
import { NoteDialog } from "./NoteDialog";
import { NoteMarks } from "./NoteMarks";
import { useNotes } from "./useNotes";
import css from "./notes.module.css";

interface NoteLayerProps {
  readonly range: ResolvedRange;
  /** Margins in pixels before the range's start and after its end. */
  readonly left: number;
  readonly right: number;
  /** The default range of a new note, unless the user double-clicks a time. */
  readonly marked?: ResolvedRange | undefined;
}

/**
 * Notes as marks over a chart. The button or a double click adds one. On a service's page, notes
 * are limited to that service.
 */
export default function NoteLayer({ range, left, right, marked }: NoteLayerProps) {
  const { service = "" } = useParams({ strict: false });
  const filter = { range, services: service === "" ? [] : [service] };
  const notes = useNotes(filter).data?.notes ?? [];
  const layer = useRef<HTMLDivElement>(null);
  const [opened, open] = useState<Note | NoteContent>();
  const openAt = useEffectEvent(({ clientX }: MouseEvent) => {
    const { x, width } = layer.current?.getBoundingClientRect() ?? new DOMRect();
    if (clientX >= x && clientX < x + width) {
      open({
        text: "",
        service,
        start: unixNanos(
          range.start +
            BigInt(Math.floor(((clientX - x) / width) * Number(range.end - range.start))),
        ),
        end: undefined,
      });
    }
  });
  useEffect(() => {
    const chart = layer.current?.parentElement;
    const listen = (event: MouseEvent) => openAt(event);
    chart?.addEventListener("dblclick", listen);
    return () => chart?.removeEventListener("dblclick", listen);
  }, []);
  // The end is not in the range.
  const proposed = {
    text: "",
    service,
    start: marked?.start ?? unixNanos(range.end - 1n),
    end: marked?.end,
  };
  return (
    <div ref={layer} className={css.layer} style={{ left, right }}>
      <NoteMarks notes={notes} range={range} open={open} />
      <Button
        icon
        aria-label={`Notes: ${notes.length}`}
        title="Notes. Double-click the chart to add one."
        onPointerDown={(event) => event.stopPropagation()}
        onClick={() => open(proposed)}
      >
        <Flag size={13} aria-hidden="true" />
      </Button>
      {opened && <NoteDialog filter={filter} first={opened} close={() => open(undefined)} />}
    </div>
  );
}
