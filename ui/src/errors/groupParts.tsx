import type { ErrorGroup } from "../api/errorGroups";
import { useSession } from "../app/session";
import { plainText } from "../controls/plainText";
import { Chip } from "../controls/text";
import { formatAge, formatCount, formatWall, formatIso } from "../time/format";
import { nanosBetween, unixNanosOfMillis, type UnixNanos } from "../time/units";

export const typeText = (group: ErrorGroup) => plainText(group.type) || "Exception";

export const COUNTING_NOTE =
  "An exception counts once, even if several spans or log records of a service in one trace record it";

export const countText = (group: ErrorGroup, count: number) =>
  (group.estimated ? "≈ " : "") + formatCount(count);

/** The occurrences of a group, weighted like its trend. */
export const totalText = (group: ErrorGroup) =>
  countText(group, group.weightedCount || group.count);

/** Weighted if spans were sampled, so that a change of the sampling rate makes no step. */
export const trendOf = ({ trend, weightedTrend }: ErrorGroup) =>
  weightedTrend.length > 0 ? weightedTrend : trend;

/** A group's status, unless it is merely open, its members and the deploy that introduced it. */
export function StatusChips({ group }: { readonly group: ErrorGroup }) {
  return (
    <>
      {group.status === "regressed" && <Chip tone="error">Regressed</Chip>}
      {group.status === "resolved" && (
        <Chip>{group.isResolvedInNextVersion ? "Resolved in the next version" : "Resolved"}</Chip>
      )}
      {group.status === "ignored" && <Chip>Ignored</Chip>}
      {group.memberIds.length > 0 && <Chip>{group.memberIds.length} merged</Chip>}
      {group.risingSince > 0n && <Chip tone="error">Rising</Chip>}
      {group.newSince && <Chip tone="warn">New since {plainText(group.newSince.version)}</Chip>}
    </>
  );
}

export function Age({ time }: { readonly time: UnixNanos }) {
  const { nowMillis } = useSession();
  return (
    <time dateTime={formatIso(time)} title={formatWall(time)}>
      {formatAge(nanosBetween(time, unixNanosOfMillis(nowMillis)))}
    </time>
  );
}
