import { useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { listNotes } from "../api/notes";
import { useSession } from "../app/session";
import type { ResolvedRange } from "../time/range";

/** Selects the notes for a part of a page. */
export interface NoteFilter {
  readonly range: ResolvedRange;
  /** Empty means all services. */
  readonly services: readonly string[];
}

/** One query for all charts of a page. Keeps the previous notes while the range changes. */
export function useNotes({ range, services }: NoteFilter) {
  const { http, nowMillis } = useSession();
  const whose = JSON.stringify([http.tenant, services]);
  return useQuery({
    queryKey: ["notes", whose, String(range.start), String(range.end), nowMillis],
    queryFn: ({ signal }) => listNotes(http, range, services, signal),
    placeholderData: (data, before) => (before?.queryKey[1] === whose ? data : undefined),
  });
}

/** Refetches the notes after every change, whether or not it succeeded. */
export function useNoteChange() {
  const queries = useQueryClient();
  return useMutation({
    mutationFn: (change: () => Promise<void>) => change(),
    onSettled: () => queries.invalidateQueries({ queryKey: ["notes"] }),
  });
}
