import { Link } from "@tanstack/react-router";
import type { SharedSearch } from "../app/search";
import { formatClock } from "../time/format";
import type { Deploy } from "../traces/deploys";
import { deployLink } from "./deployLink";
import { DeployText } from "./DeployText";
import { useFirst } from "../controls/ShowMore";
import css from "./services.module.css";

const SHOWN = 8;

/** The changes of version in the range, the latest first. */
export function DeployLane({
  deploys,
  shared,
}: {
  readonly deploys: readonly Deploy[];
  readonly shared: SharedSearch;
}) {
  const [shown, more] = useFirst(deploys.toReversed(), SHOWN);
  return (
    <section className={css.lane} aria-label="Deploys">
      <h2>Deployed</h2>
      {shown.map((one) => (
        <Link key={`${one.service} ${one.version} ${one.time}`} {...deployLink(one, shared)}>
          <DeployText deploy={one} />, {formatClock(one.time)}
        </Link>
      ))}
      {more}
    </section>
  );
}
