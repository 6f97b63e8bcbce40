import type { Incident } from "../api/incidents";
import { plainText, withoutColours } from "../controls/plainText";
import { formatWall } from "../time/format";

/** The server's sentence with its range in the chosen time zone; empty before the analysis. */
export function causeSentence({
  cause,
  causeRange: { start, end },
}: Pick<Incident, "cause" | "causeRange">): string {
  const range = end > 0n ? ` (${formatWall(start).slice(11)} to ${formatWall(end).slice(11)})` : "";
  return cause && `${plainText(withoutColours(cause))}${range}.`;
}
