import { useNavigate } from "@tanstack/react-router";
import { useState } from "react";
import { useKeys } from "../app/keys";
import { Button } from "../controls/Button";
import { formatIso } from "../time/format";
import type { Box } from "../traces/box";
import type { Deploy } from "../traces/deploys";

const NO_DEPLOYS: readonly Deploy[] = [];

/** The properties for plots in which a selected time range can be zoomed to, and its buttons. */
export function useZoomBox() {
  const navigate = useNavigate();
  const [box, select] = useState<Box>();
  const clear = () => select(undefined);
  const zoom = ({ start, end }: Box) => {
    clear();
    const range = { from: formatIso(start), to: formatIso(end) };
    void navigate({ to: ".", search: (before: object) => ({ ...before, ...range }) });
  };
  useKeys(box ? { Escape: clear } : {});
  return {
    plot: { box, select, axis: "log", deploys: NO_DEPLOYS } as const,
    buttons: box && (
      <>
        <Button onClick={() => zoom(box)}>Zoom</Button>
        <Button variant="ghost" onClick={clear}>
          Clear
        </Button>
      </>
    ),
  };
}
