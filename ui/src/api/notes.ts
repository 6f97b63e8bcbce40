import type { ResolvedRange } from "../time/range";
import type { UnixNanos } from "../time/units";
import { change } from "./documents";
import { readListNotesResponse } from "./generated/readers/note";
import type { HttpClient } from "./http";
import { timeRangeJson } from "./traces";

/** The content of a chart annotation. */
export interface NoteContent {
  readonly text: string;
  /** Empty: about all services. */
  readonly service: string;
  readonly start: UnixNanos;
  /** Undefined for a note on one time. */
  readonly end: UnixNanos | undefined;
}

export interface Note extends NoteContent {
  readonly id: string;
  readonly version: number;
  /** The author of the last change; empty if unknown. */
  readonly principal: string;
}

export interface Notes {
  /** The latest first. */
  readonly notes: readonly Note[];
  /** Includes notes omitted from the list. */
  readonly total: number;
  readonly warnings: readonly string[];
}

/** The notes that overlap a range and are about one of the services or about all; every one without services. */
export async function listNotes(
  http: HttpClient,
  range: ResolvedRange,
  services: readonly string[],
  signal?: AbortSignal,
): Promise<Notes> {
  const request = { range: timeRangeJson(range), services };
  const list = readListNotesResponse(await http.call("NoteService/ListNotes", request, signal));
  return { ...list, notes: list.notes.map(withOptionalEnd) };
}

/** @param before the note that is changed, if it is no new one: if there is a later version, the call fails as a conflict */
export async function saveNote(
  http: HttpClient,
  { text, service, start, end }: NoteContent,
  before: Note | undefined,
): Promise<void> {
  const fields = { text, service, startUnixNano: String(start), endUnixNano: String(end ?? 0) };
  await (before
    ? http.call("NoteService/UpdateNote", {
        ...fields,
        id: before.id,
        baseVersion: String(before.version),
      })
    : change(http, "NoteService/CreateNote", fields));
}

export async function deleteNote(http: HttpClient, { id, version }: Note): Promise<void> {
  await http.call("NoteService/DeleteNote", { id, baseVersion: String(version) });
}

function withOptionalEnd(note: Note): Note {
  return { ...note, end: note.end || undefined };
}
