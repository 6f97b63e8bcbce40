import type { AnyRouter } from "@tanstack/react-router";

/** Whether the address is already another page's. The page on display stays until that one's code has come, and its timers go on. */
export function isLeaving({ state, latestLocation }: AnyRouter): boolean {
  return (
    state.resolvedLocation !== undefined &&
    state.resolvedLocation.pathname !== latestLocation.pathname
  );
}
