import { Link } from "@tanstack/react-router";
import type { Health } from "../api/states";
import type { SharedSearch } from "../app/search";
import { useSession } from "../app/session";
import { plainText } from "../controls/plainText";
import { isAbnormal, stateText, toneOf } from "../services/health";
import { HealthDot } from "../services/HealthDot";
import { formatStep } from "../time/format";
import { useDeploysAround } from "../traces/useTraceSearch";
import { tracesOf } from "./findings";
import css from "./home.module.css";

/**
 * The start time of an ongoing problem and the deploy around that time, regardless of the time
 * range.
 */
export function Ongoing({
  states,
  shared,
}: {
  readonly states: ReadonlyMap<string, Health> | undefined;
  readonly shared: SharedSearch;
}) {
  const [first, ...others] = [...(states?.values() ?? [])].filter(isAbnormal);
  return first && <Since health={first} others={others.length} shared={shared} />;
}

interface SinceProps {
  readonly health: Health;
  readonly others: number;
  readonly shared: SharedSearch;
}

function Since({ health, others, shared }: SinceProps) {
  const { since, state, node, operation } = health;
  const { range } = useSession();
  const deploys = useDeploysAround(since, node.name).data ?? [];
  const deploy = deploys.find((one) => one.service === node.name) ?? deploys.at(-1);
  const isFailing = state === "failing";
  const search = tracesOf(node.name, operation, isFailing);
  const minutes = Math.max(1, Math.round(Number(range.end - since) / 60e9));
  return (
    <p className={css.ongoing} data-tone={toneOf(health)} role="status">
      <HealthDot health={health} />
      <b className={toneOf(health)}>{stateText(health)}</b>
      {deploy && (
        <b className="medium">
          {plainText(deploy.service)} {plainText(deploy.version)}
        </b>
      )}
      <span className="text2">for {formatStep(minutes * 60e9)}:</span>
      <Link to="/traces" search={{ ...shared, ...search }} className="cut">
        {plainText(node.name)} {plainText(operation)}
      </Link>
      {others > 0 && <span className="text2">and {others} more</span>}
      <span className="grow" />
      {isFailing && (
        <Link
          to="/traces"
          search={{ ...shared, ...search, explain: "errors" }}
          className="accentText"
        >
          Explain
        </Link>
      )}
    </p>
  );
}
