import { useState } from "react";
import { formatCount } from "../time/format";
import { Button } from "./Button";

/** Ends a shortened list, and says how many rows are not shown. Renders nothing if there are none. */
export function ShowMore({ left, show }: { readonly left: number; readonly show: () => void }) {
  return (
    left > 0 && (
      <Button variant="ghost" onClick={show}>
        Show more ({formatCount(left)} left)
      </Button>
    )
  );
}

/** The first rows of a list, and the button that shows three times as many. */
export function useFirst<T>(rows: readonly T[], count: number) {
  const [limit, setLimit] = useState(count);
  const more = <ShowMore left={rows.length - limit} show={() => setLimit(3 * limit)} />;
  return [rows.slice(0, limit), more] as const;
}
