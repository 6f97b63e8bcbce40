import { useQuery } from "@tanstack/react-query";
import { Link } from "@tanstack/react-router";
import { useState } from "react";
import { listPods, type ServicePodList } from "../api/pods";
import { BasedOn } from "../app/pageStatus";
import type { SharedSearch } from "../app/search";
import { useSession } from "../app/session";
import { useLasting } from "../app/useLasting";
import { plainText } from "../controls/plainText";
import { Tabs } from "../controls/Tabs";
import { useFigures } from "../controls/useFigures";
import { formatClock } from "../time/format";
import type { UnixNanos } from "../time/units";
import { Condition } from "./Condition";
import { EventTable, PodTable } from "./PodTables";
import css from "./pods.module.css";

interface ServicePodsProps {
  readonly service: string;
  /** Default: the end of the range. */
  readonly time?: UnixNanos;
  readonly shared: SharedSearch;
}

/** A service's pods and their events at one time; nothing outside Kubernetes. */
export default function ServicePods({ service, time, shared }: ServicePodsProps) {
  const { http, range, key } = useSession();
  const result = useQuery({
    queryKey: [...key, "pods", service, String(time)],
    queryFn: ({ signal }) => listPods(http, service, time ?? range.end, signal),
  });
  const list = useLasting(JSON.stringify([http.tenant, http.environment, service]), result.data);
  if (result.error) {
    return (
      <p className={`${css.line} errorText`}>Could not load the pods: {result.error.message}</p>
    );
  }
  return (
    list &&
    list.pods.length + list.workloads.length > 0 && (
      <BasedOn results={[list]}>
        <Panel list={list} shared={shared} />
      </BasedOn>
    )
  );
}

function Panel({ list, shared }: { readonly list: ServicePodList; readonly shared: SharedSearch }) {
  const { formatCount } = useFigures();
  const [tab, setTab] = useState("pods");
  return (
    <section className={css.panel} aria-label="Kubernetes">
      <header>
        <Tabs
          label="Kubernetes"
          tabs={[
            ["pods", `Pods (${formatCount(list.totalCount)})`],
            ["events", `Recent events (${list.events.length})`],
          ]}
          chosen={tab}
          choose={setTab}
        />
        <span className="text3">At {formatClock(list.time)}</span>
      </header>
      <div className={css.scroll} tabIndex={0} role="group" aria-label="Pods and events">
        {list.workloads.map(({ kind, cluster, namespace, name, condition, ...counts }) => (
          <p key={[kind, cluster, namespace, name].join("/")} className={css.line}>
            <b className="medium">
              {plainText(`${kind} ${[cluster, namespace, name].filter(Boolean).join("/")}`)}
            </b>
            <span className="text2">
              {counts.availableCount} of {counts.desiredCount} available
            </span>
            <Condition condition={condition} />
            <span>{plainText(condition?.reason ?? "")}</span>
          </p>
        ))}
        {list.setupHints.length > 0 && (
          <p className={`${css.line} text2`}>
            <span>{plainText(list.setupHints.join(" "))}</span>
            <Link to="/send" search={shared} className="accentText">
              Send data
            </Link>
          </p>
        )}
        {tab === "pods" ? (
          <PodTable list={list} shared={shared} />
        ) : (
          <EventTable events={list.events} />
        )}
      </div>
    </section>
  );
}
