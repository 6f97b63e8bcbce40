import { useEffect, useState } from "react";
import { useSession } from "../../app/session";
import { resolveRange, type ResolvedRange } from "../../time/range";
import type { SourceLogs } from "../useLogs";

/** The session's range; during a live tail, the range at the start of the tail, once known. */
export function useHeldRange(isFollowing: boolean): {
  readonly range: ResolvedRange;
  readonly isHeld: boolean;
} {
  const {
    range,
    rangeText: { from, to },
  } = useSession();
  const [held, setHeld] = useState<ResolvedRange>();
  // Only an effect may read the clock, and the time is needed at this point.
  useEffect(
    // oxlint-disable-next-line react/set-state-in-effect
    () => setHeld(isFollowing ? resolveRange({ from, to }, Date.now()) : undefined),
    [isFollowing, from, to],
  );
  return {
    range: (isFollowing ? held : undefined) ?? range,
    isHeld: isFollowing && held !== undefined,
  };
}

/** The search being tailed. It stays on the page until its replacement has loaded. */
export function useFollowed(
  isFollowing: boolean,
  current: SourceLogs | undefined,
): SourceLogs | undefined {
  const [followed, setFollowed] = useState<SourceLogs>();
  const next = current === undefined ? followed : isFollowing ? current : undefined;
  if (next !== followed) {
    setFollowed(next);
  }
  return next;
}
