import { useEffect, useRef, useState } from "react";
import { deleteNote, saveNote, type Note, type NoteContent } from "../api/notes";
import { usePermissionError } from "../app/rights";
import { useSession } from "../app/session";
import { useServiceAccess } from "../app/useOwner";
import { Button } from "../controls/Button";
import controls from "../controls/controls.module.css";
import { plainText } from "../controls/plainText";
import { unixNanosOfMillis } from "../time/units";
import { zoneName } from "../time/zone";
import { byline, fieldsOf, headline, readFields, type NoteFields } from "./noteText";
import { useNoteChange } from "./useNotes";

interface NoteFormProps {
  readonly note: Note | NoteContent;
  /** The server's current version of the note. */
  readonly newest: Note | undefined;
  readonly done: () => void;
}

/** Creates, edits or deletes a note. Read-only without the write permission. */
export function NoteForm({ note, newest, done }: NoteFormProps) {
  const { http, rangeText, refresh } = useSession();
  const { missingOwner } = useServiceAccess();
  const permissionError =
    usePermissionError("write", "id" in note ? missingOwner([note.service]) : undefined) ??
    (http.tenant.startsWith("_") ? "Notes cannot be added to system tenants." : undefined);
  const [fields, setFields] = useState(() => fieldsOf(note));
  const needsService =
    usePermissionError("write", missingOwner([fields.service.trim()])) !== undefined;
  const text = useRef<HTMLTextAreaElement>(null);
  useEffect(() => text.current?.focus(), []);
  const changing = useNoteChange();
  // Overwrite another user's change only after showing it.
  const theirs =
    changing.isError && "id" in note && newest?.version !== note.version ? newest : undefined;
  const saved = theirs ?? ("id" in note ? note : undefined);
  const save = () =>
    changing.mutate(
      async () => {
        const read = readFields(fields, note, Date.now());
        if (typeof read === "string") {
          throw new Error(read);
        }
        await saveNote(http, read, saved);
        // The note may be later than the displayed range.
        if (
          rangeText.to === "now" &&
          read.start !== note.start &&
          read.start <= unixNanosOfMillis(Date.now())
        ) {
          refresh();
        }
      },
      { onSuccess: done },
    );
  const bound = (name: keyof NoteFields) => ({
    className: controls.input,
    value: fields[name],
    readOnly: permissionError !== undefined,
    onChange: (event: { readonly target: { readonly value: string } }) =>
      setFields({ ...fields, [name]: event.target.value }),
  });
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        save();
      }}
    >
      <h2 className="strong">
        {saved ? `Note${saved.principal && ` by ${plainText(saved.principal)}`}` : "New note"}
      </h2>
      <textarea
        {...bound("text")}
        ref={text}
        aria-label="Text"
        placeholder="Describe the event"
        required
        maxLength={2_000}
        style={{ height: 64, padding: 8, resize: "none", fontFamily: "inherit" }}
      />
      <label>
        From, {zoneName()}
        <input {...bound("start")} required />
      </label>
      <label>
        To
        <input {...bound("end")} placeholder="optional" />
      </label>
      <label>
        Service
        <input {...bound("service")} placeholder={needsService ? "" : "all"} maxLength={200} />
      </label>
      {changing.error && (
        <p role="alert" className="errorText">
          {theirs
            ? `Another user changed this note: ${headline(theirs)} (${byline(theirs)}). Try again to overwrite their change.`
            : changing.error.message}
        </p>
      )}
      {(permissionError || needsService) && (
        <p className="text3">{permissionError ?? "Enter a service of your teams."}</p>
      )}
      <footer>
        <Button
          type="submit"
          variant="primary"
          disabled={permissionError !== undefined || needsService || changing.isPending}
        >
          Save
        </Button>
        <Button variant="ghost" onClick={done}>
          Cancel
        </Button>
        <span className="grow" />
        {saved && (
          <Button
            disabled={permissionError !== undefined || changing.isPending}
            onClick={() => changing.mutate(() => deleteNote(http, saved), { onSuccess: done })}
          >
            Delete
          </Button>
        )}
      </footer>
    </form>
  );
}
