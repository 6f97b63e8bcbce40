import type { Incident } from "../api/incidents";

/** A titled part of the list of incidents. */
interface IncidentGroup {
  readonly title: string;
  readonly incidents: readonly Incident[];
}

/**
 * Open incidents in the server's ranking, and then resolved ones, newest first.
 *
 * @param all may have an incident twice, from requests before and after it was resolved
 */
export function groupsOf(all: readonly Incident[], service: string | undefined): IncidentGroup[] {
  const byId = new Map(
    [...all].sort((a, b) => Number(a.closed - b.closed)).map((one) => [one.id, one]),
  );

  const shown = [...byId.values()].filter(
    (one) => service === undefined || one.services.includes(service),
  );
  return [
    { title: "Open", incidents: shown.filter((one) => one.closed === 0n) },
    {
      title: "Resolved",
      incidents: shown
        .filter((one) => one.closed > 0n)
        .toSorted((a, b) => Number(b.start - a.start)),
    },
  ].filter((one) => one.incidents.length > 0);
}
