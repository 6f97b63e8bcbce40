import { useQuery } from "@tanstack/react-query";
import { Link } from "@tanstack/react-router";
import { listLimits, type LimitStatus } from "../api/limits";
import { useSession } from "../app/session";
import { plainText } from "../controls/plainText";
import { Failure, LoadingBar, StaleStrip, Strip } from "../controls/states";
import { StatusBar } from "../controls/StatusBar";
import { formatBytes, formatCount } from "../time/format";
import sections from "../controls/sections.module.css";
import css from "./limits.module.css";

const REFRESH_MILLIS = 10_000;
const NEAR_PERCENT = 80;

/** How much of each limit is in use, the fullest first. */
export function LimitsSection() {
  const { http } = useSession();
  const result = useQuery({
    queryKey: ["limits", http.tenant],
    queryFn: ({ signal }) => listLimits(http, signal),
    refetchInterval: REFRESH_MILLIS,
  });
  if (!result.data) {
    return result.error ? (
      <Failure what="Could not load the limits" query={result} />
    ) : (
      <LoadingBar on />
    );
  }
  return (
    <>
      {result.error && <StaleStrip query={result} />}
      {result.data.warnings.map((warning) => (
        <Strip key={warning}>{plainText(warning)}</Strip>
      ))}
      <div className={sections.text} tabIndex={0} role="region" aria-label="Limits">
        <h1>Limits</h1>
        <p>
          At these limits, the server drops, rejects or stops monitoring something. Open a row to
          see the effect and the remedy. <Link to="/usage">Usage</Link> has the tenant’s rate limits
          and quotas.
        </p>
        <table className={`${sections.table} ${css.limits}`}>
          <thead>
            <tr>
              <th scope="col">Limit</th>
              <th scope="col">Used</th>
              <th scope="col">Maximum</th>
              <th scope="col">Share</th>
            </tr>
          </thead>
          <tbody>
            {result.data.limits.map((limit) => (
              <LimitRow key={limit.name} limit={limit} />
            ))}
          </tbody>
        </table>
      </div>
      <StatusBar />
    </>
  );
}

function LimitRow({ limit }: { readonly limit: LimitStatus }) {
  const { name, used, max, shard } = limit;
  const format = name.endsWith("_bytes") ? formatBytes : formatCount;
  const percent = used >= max ? 100 : Math.floor((100 * used) / max);
  const state = percent === 100 ? "reached" : percent >= NEAR_PERCENT ? "near" : undefined;
  const usedBy = [
    plainText(limit.subject),
    limit.isShared && "all tenants",
    shard !== undefined && `shard ${shard}`,
  ];
  return (
    <tr data-state={state}>
      <th scope="row" aria-label={limit.title}>
        <details open={state !== undefined}>
          <summary>
            {limit.title} <span className="text3">{usedBy.filter(Boolean).join(", ")}</span>
          </summary>
          <p className="text2">
            At the limit <code>{name}</code>: {limit.effect}
          </p>
        </details>
      </th>
      <td>{format(used)}</td>
      <td className="text2">{format(max)}</td>
      <td className={state && "warnText"}>
        {state === "reached" ? "Reached" : `${percent}%`}
        <i style={{ "--share": `${percent}%` } as React.CSSProperties} />
      </td>
    </tr>
  );
}
