import { useOpenIncidents } from "./useOpenIncidents";

/** The services in which ongoing incidents started. A shortened list puts them first, because their callers can have worse figures. */
export function useCauses(): string[] {
  const incidents = useOpenIncidents().data?.incidents ?? [];
  return incidents.flatMap(({ state, origin }) =>
    state === "ongoing" && origin?.kind === "service" ? origin.name : [],
  );
}
