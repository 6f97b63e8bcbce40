import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { Link } from "@tanstack/react-router";
import { useState } from "react";
import { CreateAlert } from "../alerts/CreateAlert";
import type { RuleQuery } from "../alerts/ruleDraft";
import { listClockOffsets, type ClockOffset } from "../api/clocks";
import { ESTIMATED } from "../app/queries";
import type { SharedSearch } from "../app/search";
import { useSession } from "../app/session";
import { Button } from "../controls/Button";
import { plainText } from "../controls/plainText";
import sections from "../controls/sections.module.css";
import { formatCount } from "../time/format";
import { MINUTE, unixNanos } from "../time/units";
import { stateText, toneOf } from "./clockText";
import css from "./clocks.module.css";

/** The offsets need a scan of whole traces, so a longer range is read only on request. */
const RECENT_MINUTES = 5;

const RULE: RuleQuery = {
  language: "clocks",
  text: "*",
  name: "Clocks disagree",
  limit: "100us",
  summary:
    "The clocks of {{ $labels.host }} and {{ $labels.peer }} are at least {{ $value | humanizeDuration }} apart",
};

/** The pairs of hosts whose clocks disagree. Renders nothing if no hosts call each other. */
export function ClockList({ shared }: { readonly shared: SharedSearch }) {
  const { http, range, key } = useSession();
  const [showsAll, setShowsAll] = useState(false);
  const [readsAll, setReadsAll] = useState(false);
  const recent = unixNanos(range.end - BigInt(RECENT_MINUTES * MINUTE));
  const isCut = !readsAll && recent > range.start;
  const { data, error } = useQuery({
    queryKey: [...key, "clock offsets", isCut],
    queryFn: ({ signal }) =>
      listClockOffsets(http, isCut ? { ...range, start: recent } : range, {}, signal),
    meta: ESTIMATED,
    placeholderData: keepPreviousData,
  });
  if (error) {
    return <p className={`${css.head} errorText`}>Could not compare the clocks: {error.message}</p>;
  }
  if (data === undefined || data.totalCount === 0) {
    return null;
  }
  const disagreeing = data.offsets.filter((one) => one.state === "disagree").length;
  const shown = data.offsets.filter((one) => showsAll || one.state !== "consistent");
  return (
    <section className={css.list} aria-label="Clocks">
      <header className={css.head}>
        <h2>Clocks</h2>
        <span className="text2">
          {disagreeing === data.offsets.length && disagreeing < data.totalCount && "At least "}
          {formatCount(disagreeing)} of {formatCount(data.totalCount)} pairs disagree
          {isCut && ` in the last ${RECENT_MINUTES} minutes of the range`}
          {data.statistics.estimate && ", in a sample of the traces"}
          {data.callsWithoutHost > 0 &&
            `; ${formatCount(data.callsWithoutHost)} calls name no host`}
        </span>
        <span className="grow" />
        {isCut && (
          <Button variant="ghost" onClick={() => setReadsAll(true)}>
            Check the whole range
          </Button>
        )}
        <Button variant="ghost" aria-pressed={showsAll} onClick={() => setShowsAll(!showsAll)}>
          Show consistent pairs
        </Button>
        <CreateAlert queries={[RULE]} />
      </header>
      {shown.length > 0 && (
        <table className={sections.table} aria-label="Clock offsets">
          <thead>
            <tr>
              <th scope="col">Host and peer</th>
              <th scope="col">Peer minus host</th>
              <th scope="col">Calls</th>
              <th scope="col" className={sections.address}>
                State
              </th>
            </tr>
          </thead>
          <tbody>
            {shown.map((one) => (
              <Pair
                key={[one.hostCluster, one.host, one.peerCluster, one.peer].join("/")}
                offset={one}
                shared={shared}
              />
            ))}
          </tbody>
        </table>
      )}
    </section>
  );
}

function Pair({ offset, shared }: { readonly offset: ClockOffset; readonly shared: SharedSearch }) {
  const host = (name: string, cluster: string) => (
    <Link to="/hosts" search={{ ...shared, name, cluster }}>
      {plainText(name)}
    </Link>
  );
  return (
    <tr>
      <th scope="row">
        {host(offset.host, offset.hostCluster)}, {host(offset.peer, offset.peerCluster)}
      </th>
      <td>{offset.boundText || "no bound"}</td>
      <td>{formatCount(offset.callCount)}</td>
      <td className={`${sections.address} ${css.summary}`}>
        <b className={toneOf(offset)}>{stateText(offset)}.</b>{" "}
        <span className="text2">{plainText(offset.summary)}</span>{" "}
        {offset.traceId !== "" && (
          <Link
            to="/trace/$traceId"
            params={{ traceId: offset.traceId }}
            search={shared}
            className="accentText"
          >
            Open a trace
          </Link>
        )}
      </td>
    </tr>
  );
}
