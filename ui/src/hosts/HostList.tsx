import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { Link, useNavigate } from "@tanstack/react-router";
import { useState } from "react";
import { listHosts } from "../api/hosts";
import { BasedOn } from "../app/pageStatus";
import { keepShared, type HostsSearch } from "../app/search";
import { useSession } from "../app/session";
import { ROW_KEYS } from "../app/useRowKeys";
import { ClockList } from "../clocks/ClockList";
import { ShowMore } from "../controls/ShowMore";
import { Input } from "../controls/fields";
import { AtLeast, NoResults } from "../controls/partial";
import { Failure, LoadingBar } from "../controls/states";
import { StatusBar } from "../controls/StatusBar";
import { Tabs } from "../controls/Tabs";
import { useSettled } from "../controls/useSettled";
import { formatCount, formatWall } from "../time/format";
import { HOUR } from "../time/units";
import { HostTable, keyOf } from "./HostTable";
import { COLUMNS, sortKeyOf } from "./measures";
import { HostMap } from "./HostMap";
import { Button } from "../controls/Button";
import css from "./hosts.module.css";

const PAGE_ROWS = 30;
/** The hosts that the map can show. It appears if the table does not show all at first. */
const TILES_MAX = 2_000;
const ROWS_MAX = 10_000;
const KEYS = [...ROW_KEYS, { keys: ["/"], does: "filter" }];
const TABS = [
  [undefined, "Hosts"],
  ["pods", "Pods"],
] as const;

function useHosts(selection: Parameters<typeof listHosts>[2], enabled = true) {
  const { http, range, key } = useSession();
  return useQuery({
    queryKey: [...key, "hosts", selection],
    queryFn: async ({ signal }) => ({
      ...(await listHosts(http, range, selection, signal)),
      ...selection,
    }),
    enabled,
    placeholderData: keepPreviousData,
  });
}

/** All hosts or pods, with their usage at the end of the time range. */
export function HostList({ search }: { readonly search: HostsSearch }) {
  const { http, range } = useSession();
  const [hasClocks, setHasClocks] = useState(false);
  const navigate = useNavigate({ from: "/hosts" });
  const [limit, setLimit] = useState(PAGE_ROWS);
  const [filter, setFilter] = useState(search.q ?? "");
  const pods = search.view === "pods";
  const contains = useSettled(filter.trim());
  const selection = { pods, contains, orderBy: search.sort ?? "", limit };
  // The map needs all hosts, and only the table's rows need trends. In a long range, the list does not wait for those.
  const isLong = range.end - range.start > 6 * HOUR;
  const all = {
    ...selection,
    limit: pods ? limit : Math.max(limit, TILES_MAX),
    trendsLimit: limit,
  };
  const first = useHosts({ ...all, withTrends: !isLong });
  // Trends read far more points, so the list alone may still be within the query limits.
  const haveTrendsFailed = !isLong && first.isError;
  const plain = useHosts({ ...all, withTrends: false }, haveTrendsFailed);
  const result = haveTrendsFailed ? plain : first;
  const later = useHosts({ ...selection, withTrends: true }, isLong);
  const trends = isLong ? later : result;
  const { data } = result;
  const trendsOf = new Map(trends.data?.hosts.map((host) => [keyOf(host), host.trends]));
  const shared = keepShared(search);
  const change = (next: Partial<HostsSearch>, replace = false) =>
    void navigate({ search: (before) => ({ ...before, ...next }), replace });
  const sorting = {
    key: search.sort ?? sortKeyOf(COLUMNS[0], pods),
    choose: (sort: string) => change({ sort }),
  };
  const noun = pods ? "pods" : "hosts";
  return (
    <>
      <LoadingBar on={result.isFetching || trends.isFetching} />
      <header className={css.head}>
        <h1 className="hidden">Hosts and pods</h1>
        <Tabs
          label="Kind"
          tabs={TABS}
          chosen={search.view}
          choose={(view) => change({ view, sort: undefined })}
        />
        <span className="grow" />
        <Input
          value={filter}
          change={(value) => {
            setFilter(value);
            change({ q: value }, true);
          }}
          placeholder="Filter by name or service"
          aria-label="Filter by name or service"
          data-query
        />
      </header>
      <div className={css.body} tabIndex={0} role="region" aria-label={`List of ${noun}`}>
        {data && !data.pods && data.totalCount > PAGE_ROWS && (
          <HostMap
            hosts={data.hosts}
            totalCount={data.totalCount}
            shared={shared}
            sorting={sorting}
          />
        )}
        {/* The number of pairs grows with the square of the number of hosts, and no filter applies to them. */}
        {data &&
          !pods &&
          (hasClocks || !(data.totalCount > PAGE_ROWS || http.filter || data.contains) ? (
            <ClockList shared={shared} />
          ) : (
            <div className={css.head}>
              <Button onClick={() => setHasClocks(true)}>Compare the clocks of all hosts</Button>
            </div>
          ))}
        {result.error ? (
          <Failure what={`Could not list the ${noun}`} query={result} />
        ) : data?.totalCount === 0 ? (
          <NoResults title={`No ${noun} ${contains ? "match the filter" : "in this time range"}`}>
            <p>
              Usage comes from the Collector's host or kubelet metrics, or from node_exporter.{" "}
              <Link to="/send" search={shared} className={css.link}>
                Send data
              </Link>{" "}
              has a configuration for each.
            </p>
          </NoResults>
        ) : (
          data && (
            <BasedOn results={[data, trends.data]}>
              <HostTable
                hosts={data.hosts
                  .slice(0, limit)
                  .map((host) => ({ ...host, trends: trendsOf.get(keyOf(host)) ?? [] }))}
                arePods={data.pods}
                shared={shared}
                sorting={sorting}
              />
            </BasedOn>
          )
        )}
        {data && limit < ROWS_MAX && (
          <ShowMore
            left={data.totalCount - limit}
            show={() => setLimit(Math.min(3 * limit, ROWS_MAX))}
          />
        )}
      </div>
      <StatusBar keys={KEYS}>
        {data && (
          <span>
            <b>
              <AtLeast />
              {formatCount(data.totalCount)}
            </b>{" "}
            {noun}, usage at {formatWall(data.time)}
          </span>
        )}
      </StatusBar>
    </>
  );
}
