import type { MapNode } from "./graph";
import { isAbnormal, toneOf } from "./health";
import css from "./map.module.css";

function kindOf({ health }: MapNode) {
  return isAbnormal(health)
    ? toneOf(health)
    : health?.state === "normal" || health?.state === "recovered"
      ? "normal"
      : "unknown";
}

/** The states of a group's members, in words and as a bar. */
export function GroupSummary({ members }: { readonly members: readonly MapNode[] }) {
  const count = (kind: string) => members.filter((one) => kindOf(one) === kind).length;
  const abnormal = count("errorText") + count("warnText");
  return (
    <>
      <span>
        {abnormal > 0
          ? `${abnormal} of ${members.length} abnormal`
          : ["normal", "unknown"]
              .filter(count)
              .map((kind) => `${count(kind)} ${kind}`)
              .join(", ")}
      </span>
      <span className={css.members} aria-hidden="true">
        {["errorText", "warnText", "normal", "unknown"].map((kind) => (
          <i key={kind} data-kind={kind} style={{ flex: count(kind) }} />
        ))}
      </span>
    </>
  );
}
