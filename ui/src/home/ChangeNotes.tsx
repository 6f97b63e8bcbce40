import { useState } from "react";
import type { Note, NoteContent } from "../api/notes";
import { useSession } from "../app/session";
import { NoteDialog } from "../notes/NoteDialog";
import { byline, headline } from "../notes/noteText";
import { useNotes } from "../notes/useNotes";
import { formatClock, formatCount } from "../time/format";
import { unixNanos } from "../time/units";
import css from "./home.module.css";

const SHOWN = 8;
const WHOLE_WIDTH = { width: "100%" };

/** The notes in the time range. */
export default function ChangeNotes() {
  const { range } = useSession();
  const filter = { range, services: [] };
  const { notes = [], total = 0 } = useNotes(filter).data ?? {};
  const [opened, open] = useState<Note | NoteContent>();
  return (
    <>
      {notes.slice(0, SHOWN).map((one) => (
        <button
          key={one.id}
          type="button"
          className={css.changeLine}
          style={WHOLE_WIDTH}
          title={byline(one)}
          onClick={() => open(one)}
        >
          <span className="cut">{headline(one)}</span>
          <span className="text3 number">{formatClock(one.start)}</span>
        </button>
      ))}
      <button
        type="button"
        className={`${css.changeLine} accentText`}
        style={WHOLE_WIDTH}
        onClick={() =>
          open({ text: "", service: "", start: unixNanos(range.end - 1n), end: undefined })
        }
      >
        {total > SHOWN ? `Add a note, or see ${formatCount(total - SHOWN)} more` : "Add a note"}
      </button>
      {opened && <NoteDialog filter={filter} first={opened} close={() => open(undefined)} />}
    </>
  );
}
