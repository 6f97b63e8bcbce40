import type { RecordedDeploy } from "../api/errorGroups";
import type { ErrorsSearch } from "../app/search";
import { useSession } from "../app/session";
import { Button } from "../controls/Button";
import { plainText } from "../controls/plainText";
import { formatIso } from "../time/format";
import { Age } from "./groupParts";
import css from "./errors.module.css";

const DEPLOYS_SHOWN = 6;

interface NewSinceProps {
  /** Newest first. */
  readonly deploys: readonly RecordedDeploy[];
  readonly search: ErrorsSearch;
  readonly go: (change: Partial<ErrorsSearch>) => void;
}

/** Toggles that narrow the list to new groups: in the time range, or since a deploy. */
export function NewSince({ deploys, search, go }: NewSinceProps) {
  const { range } = useSession();
  const toggle = (isOn: boolean, change: Partial<ErrorsSearch>) => ({
    "aria-pressed": isOn,
    onClick: () => go({ new: undefined, version: undefined, ...(isOn ? {} : change) }),
  });
  const isSinceDeploy = search.new === "deploy";
  // The time range grows to cover the time since the deploy.
  const since = ({ service, version, time }: RecordedDeploy): Partial<ErrorsSearch> => ({
    new: "deploy",
    service,
    version,
    ...(range.start > time ? { from: formatIso(time) } : {}),
    ...(range.end <= time ? { to: undefined } : {}),
  });
  return (
    <div className={css.since} role="group" aria-label="New since">
      <span className="text3">New since</span>
      <Button {...toggle(search.new === "range", { new: "range" })}>Start of the range</Button>
      <Button {...toggle(isSinceDeploy && search.version === undefined, { new: "deploy" })}>
        Latest deploy
      </Button>
      {deploys.slice(0, DEPLOYS_SHOWN).map((one) => (
        <Button
          key={`${one.service} ${one.time} ${one.version}`}
          {...toggle(
            isSinceDeploy && search.version === one.version && search.service === one.service,
            since(one),
          )}
        >
          {plainText(one.service)} {plainText(one.version)}{" "}
          <span className="text2">
            {one.rollback && "rollback, "}
            <Age time={one.time} />
          </span>
        </Button>
      ))}
    </div>
  );
}
