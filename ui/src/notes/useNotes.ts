import { useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { listNotes } from "../api/notes";
import { useSession } from "../app/session";
import type { ResolvedRange } from "../time/range";

/** Which notes a part of a page is about. */
export interface NoteScope {
  readonly range: ResolvedRange;
  /** None: all. */
  readonly services: readonly string[];
}

/** Asked once for all charts of a page. While the range moves on, those of before stay. */
export function useNotes({ range, services }: NoteScope) {
  const { http, nowMillis } = useSession();
  const whose = JSON.stringify([http.tenant, services]);
  return useQuery({
    queryKey: ["notes", whose, String(range.start), String(range.end), nowMillis],
    queryFn: ({ signal }) => listNotes(http, range, services, signal),
    placeholderData: (data, before) => (before?.queryKey[1] === whose ? data : undefined),
  });
}

/** Whatever comes of a change, the notes on display are asked for again. */
export function useNoteChange() {
  const queries = useQueryClient();
  return useMutation({
    mutationFn: (change: () => Promise<void>) => change(),
    onSettled: () => queries.invalidateQueries({ queryKey: ["notes"] }),
  });
}
