import { Link } from "@tanstack/react-router";
import type { SharedSearch } from "../app/search";
import { plainText } from "../controls/plainText";
import { timeParts } from "../time/format";
import type { Deploy } from "../traces/deploys";
import css from "./services.module.css";

/** The changes of version in the range, the latest first. */
export function DeployLane({
  deploys,
  shared,
}: {
  readonly deploys: readonly Deploy[];
  readonly shared: SharedSearch;
}) {
  return (
    <section className={css.lane} aria-label="Deploys">
      <h2>Deployed</h2>
      {[...deploys].reverse().map((one) => (
        <Link
          key={`${one.service} ${one.version} ${one.time}`}
          to="/services/$service"
          params={{ service: one.service }}
          search={shared}
        >
          <b>
            {plainText(one.service)} {plainText(one.version)}
          </b>{" "}
          after {plainText(one.before)}, {timeParts(one.time).hourMinute.slice(0, 5)}
        </Link>
      ))}
    </section>
  );
}
