import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { Link } from "@tanstack/react-router";
import { getHost, type HostDetails } from "../api/hosts";
import { ApiError } from "../api/http";
import { BasedOn } from "../app/pageStatus";
import { keepShared, type HostsSearch, type SharedSearch } from "../app/search";
import { useSession } from "../app/session";
import { NoResults } from "../controls/partial";
import { plainText } from "../controls/plainText";
import sections from "../controls/sections.module.css";
import { Failure, LoadingBar } from "../controls/states";
import { StatusBar } from "../controls/StatusBar";
import { formatWall } from "../time/format";
import { Condition } from "./Condition";
import { HostCharts } from "./HostCharts";
import { HostTable, keyOf, placeOf, searchOf, ServiceLinks, Usage } from "./HostTable";
import { COLUMNS, originText, uncertaintyText, usageText } from "./measures";
import ServicePods from "./ServicePods";
import css from "./hosts.module.css";

/** One host or pod: its usage at one time and over the range, its services and its pods. */
export function HostView({
  name,
  search,
}: {
  readonly name: string;
  readonly search: HostsSearch;
}) {
  const { http, range, key } = useSession();
  const { namespace = "", cluster = "", node = "" } = search;
  const wanted = { name, pod: search.view === "pods", namespace, cluster, node };
  const result = useQuery({
    queryKey: [...key, "host", wanted, search.at],
    queryFn: ({ signal }) => getHost(http, range, wanted, search.at, signal),
    placeholderData: keepPreviousData,
  });
  const { data, error } = result;
  const shared = keepShared(search);
  const host = data?.host ?? wanted;
  return (
    <>
      <LoadingBar on={result.isFetching} />
      <header className={css.head}>
        <Link
          to="/hosts"
          search={{ ...shared, view: host.pod ? "pods" : undefined }}
          className="accentText"
        >
          {host.pod ? "Pods" : "Hosts"}
        </Link>
        <span className="text3">/ {placeOf(host) && `${plainText(placeOf(host))} /`}</span>
        <h1 className="cut">{plainText(host.name)}</h1>
      </header>
      <div className={css.body} tabIndex={0} role="region" aria-label="Usage">
        {error instanceof ApiError && error.isNotFound ? (
          <NoResults title="No data from this host or pod in the time range" />
        ) : error ? (
          <Failure what="Could not load the usage" query={{ error, refetch: result.refetch }} />
        ) : (
          data && (
            <BasedOn results={[data]}>
              <Details details={data} shared={shared} at={search.at} />
            </BasedOn>
          )
        )}
      </div>
      <StatusBar>
        {data && data.host.sources.length > 0 && (
          <span>Metrics from {data.host.sources.join(", ")}</span>
        )}
      </StatusBar>
    </>
  );
}

interface DetailsProps {
  readonly details: HostDetails;
  readonly shared: SharedSearch;
  readonly at: string | undefined;
}

function Details({ details, shared, at }: DetailsProps) {
  const { host, time, series, pods, sameName } = details;
  return (
    <>
      <dl className={sections.facts}>
        <div>
          <dt>At</dt>
          <dd>{formatWall(time)}</dd>
        </div>
        {host.condition && (
          <div>
            <dt>Status</dt>
            <dd>
              <Condition condition={host.condition} />
            </dd>
            <dd>
              <small>{plainText(host.condition.reason)}</small>
            </dd>
          </div>
        )}
        {host.restartCount !== undefined && (
          <div>
            <dt>Restarts</dt>
            <dd>{host.restartCount}</dd>
          </div>
        )}
        {COLUMNS.filter((column) => usageText(host, column) !== "").map((column) => (
          <div key={column.title}>
            <dt>{column.title}</dt>
            <dd>
              <Usage host={host} column={column} />
            </dd>
            <dd>
              <small>{plainText(originText(host, column))}</small>
            </dd>
          </div>
        ))}
        {host.node && (
          <div>
            <dt>Node</dt>
            <dd>
              <Link
                to="/hosts"
                search={{ ...shared, name: host.node, cluster: host.cluster, at }}
                className="accentText"
              >
                {plainText(host.node)}
              </Link>
            </dd>
          </div>
        )}
        <div>
          <dt>Services</dt>
          <dd>
            {host.services.length > 0 ? (
              <ServiceLinks services={host.services} shared={shared} />
            ) : (
              "None"
            )}
          </dd>
        </div>
        {sameName.length > 0 && (
          <div>
            <dt>Others with this name</dt>
            <dd>
              {sameName.map((other) => (
                <Link
                  key={keyOf(other)}
                  to="/hosts"
                  search={{ ...shared, ...searchOf(other), at }}
                  className="accentText"
                >
                  {plainText(
                    [placeOf(other), other.node].filter(Boolean).join(" on ") || other.name,
                  )}
                </Link>
              ))}
            </dd>
          </div>
        )}
      </dl>
      {COLUMNS.filter((column) => uncertaintyText(host, column) !== "").map((column) => (
        <p key={column.title} className={`${css.note} text2`}>
          <b>{column.title}</b> is uncertain. {plainText(uncertaintyText(host, column))}
        </p>
      ))}
      {host.pod && host.condition && host.services.length > 0 && (
        <ServicePods service={host.services[0]} time={time} shared={shared} />
      )}
      {series.length > 0 ? (
        <HostCharts details={details} isTimeMarked={at !== undefined} />
      ) : (
        <NoResults title={`No metrics from this ${host.pod ? "pod" : "host"} in the time range`}>
          <p>
            <Link to="/send" search={shared} className={css.link}>
              Send data
            </Link>{" "}
            has configurations for the Collector and for node_exporter.
          </p>
        </NoResults>
      )}
      {pods.length > 0 && <HostTable hosts={pods} arePods shared={shared} at={at} />}
    </>
  );
}
