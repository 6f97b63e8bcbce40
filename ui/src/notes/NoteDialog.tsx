import { useState, type SyntheticEvent } from "react";
import { createPortal } from "react-dom";
import type { Note, NoteContent } from "../api/notes";
import { Dialog } from "../app/Dialog";
import { formatCount } from "../time/format";
import { NoteForm } from "./NoteForm";
import { byline, headline } from "./noteText";
import { useNotes, type NoteFilter } from "./useNotes";
import css from "./notes.module.css";

interface NoteDialogProps {
  readonly filter: NoteFilter;
  /** The form's initial content: an existing note, or defaults for a new one. */
  readonly first: Note | NoteContent;
  readonly close: () => void;
}

/** React bubbles events through the portal to the chart, which would handle them as its own. */
const stop = (event: SyntheticEvent) => event.stopPropagation();

/** The form for one note, and a list of the other notes in the range to switch to. */
export function NoteDialog({ filter, first, close }: NoteDialogProps) {
  const { data, error } = useNotes(filter);
  const [shown, show] = useState(first);
  const id = "id" in shown ? shown.id : "";
  const others = data?.notes.filter((one) => one.id !== id) ?? [];
  return createPortal(
    <div onPointerDown={stop} onPointerMove={stop} onPointerUp={stop} onSubmit={stop}>
      <Dialog label="Notes" close={close}>
        <div className={css.dialog}>
          <NoteForm
            key={id}
            note={shown}
            newest={data?.notes.find((one) => one.id === id)}
            done={close}
          />
          {error && <p className="errorText">The notes could not be listed: {error.message}</p>}
          {data?.warnings.map((one) => (
            <p key={one} className="warnText">
              {one}
            </p>
          ))}
          {others.length > 0 && <h2 className="strong">Notes in this range</h2>}
          {others.map((one) => (
            <button key={one.id} type="button" onClick={() => show(one)}>
              <p className="cut">{headline(one)}</p>
              <span className="text3">{byline(one)}</span>
            </button>
          ))}
          {data && data.total > data.notes.length && (
            <p className="text3">
              {formatCount(data.total - data.notes.length)} earlier notes are not shown. Narrow the
              range to see them.
            </p>
          )}
        </div>
      </Dialog>
    </div>,
    document.body,
  );
}
