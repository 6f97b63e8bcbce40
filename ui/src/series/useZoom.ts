import { useNavigate } from "@tanstack/react-router";
import { useCallback } from "react";
import { formatIso } from "../time/format";
import type { ResolvedRange } from "../time/range";

/** Narrows the range of the page that it is used on; the rest of the address stays. */
export function useZoom(): (range: ResolvedRange) => void {
  const navigate = useNavigate();
  return useCallback(
    (range) => {
      void navigate({
        to: ".",
        hash: true,
        search: (before: object) => ({
          ...before,
          from: formatIso(range.start),
          to: formatIso(range.end),
        }),
      });
    },
    [navigate],
  );
}
