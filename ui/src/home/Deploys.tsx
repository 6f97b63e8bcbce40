import { Link } from "@tanstack/react-router";
import type { SharedSearch } from "../app/search";
import { deployLink } from "../services/deployLink";
import { DeployText } from "../services/DeployText";
import { formatClock } from "../time/format";
import type { Deploy } from "../traces/deploys";
import css from "./home.module.css";

const SHOWN = 8;

/** The latest deploys, newest first. Each links to the comparison with its predecessor. */
export function Deploys({
  deploys,
  shared,
}: {
  readonly deploys: readonly Deploy[];
  readonly shared: SharedSearch;
}) {
  return (
    deploys.length > 0 && (
      <>
        {deploys
          .slice(-SHOWN)
          .reverse()
          .map((one) => (
            <Link
              key={`${one.service} ${one.version} ${one.time}`}
              {...deployLink(one, shared)}
              className={css.changeLine}
            >
              <DeployText deploy={one} />
              <span className="text3 number">{formatClock(one.time)}</span>
            </Link>
          ))}
        {deploys.length > SHOWN && <p className="text3">and {deploys.length - SHOWN} earlier</p>}
        <Link
          to="/errors"
          search={{ ...shared, new: "deploy" }}
          className={`${css.changeLine} accentText`}
        >
          New and rising errors
        </Link>
      </>
    )
  );
}
