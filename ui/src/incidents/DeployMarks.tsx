import type { RecordedDeploy } from "../api/errorGroups";
import type { IncidentFinding } from "../api/incidents";
import { plainText } from "../controls/plainText";
import { formatClock } from "../time/format";
import type { ResolvedRange } from "../time/range";
import { markGroups } from "../traces/markGroups";
import css from "./incidents.module.css";

type Mark = Pick<RecordedDeploy, "service" | "version" | "time" | "rollback">;

interface DeployMarksProps {
  readonly findings: readonly IncidentFinding[];
  /** The server remembers only the latest ones; the findings keep theirs. */
  readonly recorded: readonly Mark[];
  readonly range: ResolvedRange;
}

/** Labels take turns in this many rows above the values, so that those of close deploys do not overlap. */
const LABEL_ROWS = 2;
/** The share of the axis within which deploys are merged. Labels in one row are twice as far apart. */
const GROUP_SHARE = 0.3;
const ROW_PIXELS = 16;

/** A labelled line over a chart for each deploy and rollback in its range. */
export function DeployMarks({ findings, recorded, range }: DeployMarksProps) {
  const named = findings.map(({ service, version, versionStart: time }): Mark => ({
    service,
    version,
    time,
    rollback: false,
  }));
  const marks = new Map(
    [...named, ...recorded]
      .filter(({ version, time }) => version !== "" && time >= range.start && time <= range.end)
      .sort((a, b) => Number(a.time - b.time))
      .map((one) => [`${one.service} ${one.version} ${formatClock(one.time)}`, one]),
  );
  const shareOf = ({ time }: Mark) => Number(time - range.start) / Number(range.end - range.start);
  // With no more labels than rows, none can overlap.
  const isFew = marks.size <= LABEL_ROWS;
  const groups = markGroups([...marks.values()], shareOf, isFew ? 0 : GROUP_SHARE, Infinity);
  return groups.map(({ marks: merged, left }, index) => (
    <div
      key={textOf(merged[0])}
      className={css.deploy}
      style={{ left: `${100 * left}%`, paddingTop: (index % LABEL_ROWS) * ROW_PIXELS }}
      data-before={left > 0.5 || undefined}
    >
      <span className="cut" title={merged.map(textOf).join("\n")}>
        {merged.length === 1
          ? textOf(merged[0])
          : `${merged.length} deploys, ${formatClock(merged[0].time)} to ${formatClock(merged[merged.length - 1].time)}`}
      </span>
    </div>
  ));
}

function textOf({ rollback, service, version, time }: Mark): string {
  return plainText(
    `${rollback ? "Rollback" : "Deploy"} ${service} ${version}, ${formatClock(time)}`,
  );
}
