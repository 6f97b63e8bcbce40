import { Link } from "@tanstack/react-router";
import type { KubernetesEvent, Pod, ServicePodList } from "../api/pods";
import type { SharedSearch } from "../app/search";
import { IfComplete } from "../controls/partial";
import { plainText } from "../controls/plainText";
import sections from "../controls/sections.module.css";
import { useFirst } from "../controls/ShowMore";
import { formatClock, formatIso } from "../time/format";
import { Condition } from "./Condition";
import css from "./pods.module.css";

const PODS_SHOWN = 10;

/** The pods of a service in the server's order, which has the abnormal ones first. */
export function PodTable({
  list,
  shared,
}: {
  readonly list: ServicePodList;
  readonly shared: SharedSearch;
}) {
  const [pods, more] = useFirst(list.pods, PODS_SHOWN);
  return (
    <>
      <Table label="Pods" heads={["Pod", "Status", "Restarts", "Limits", "Node", "Details"]}>
        {pods.map((pod) => (
          <PodRow
            key={[pod.cluster, pod.namespace, pod.name].join("/")}
            pod={pod}
            shared={shared}
          />
        ))}
      </Table>
      {more}
      {list.totalCount > list.pods.length && (
        <p className={`${css.line} text3`}>
          Only the first {list.pods.length} of {list.totalCount} pods are listed.
        </p>
      )}
    </>
  );
}

function PodRow({ pod, shared }: { readonly pod: Pod; readonly shared: SharedSearch }) {
  const { name, namespace, cluster, node, crashLogQuery, crashLogRange } = pod;
  return (
    <tr>
      <th scope="row">
        <Link to="/hosts" search={{ ...shared, view: "pods", name, namespace, cluster }}>
          {plainText(name)}
        </Link>
      </th>
      <td>
        <Condition condition={pod.condition} />
      </td>
      <td>{pod.restartCount}</td>
      <td>{limitsText(pod)}</td>
      <td>
        {node && (
          <Link to="/hosts" search={{ ...shared, name: node, cluster }}>
            {plainText(node)}
          </Link>
        )}
      </td>
      <td>
        <span className="text2">{plainText(pod.condition?.reason ?? "")}</span>{" "}
        {crashLogQuery && (
          <Link
            to="/logs"
            search={{
              ...shared,
              q: crashLogQuery,
              from: formatIso(crashLogRange.start),
              to: formatIso(crashLogRange.end),
            }}
            className="accentText"
          >
            Last log lines
          </Link>
        )}
      </td>
    </tr>
  );
}

/** Such as `0.5 CPU · 512 MiB`, because manifests have binary units. */
function limitsText({ cpuLimitCores: cores, memoryLimitBytes: bytes }: Pod): string {
  return [cores && `${Number(cores.toFixed(3))} CPU`, bytes && `${Math.round(bytes / 2 ** 20)} MiB`]
    .filter(Boolean)
    .join(" · ");
}

export function EventTable({ events }: { readonly events: readonly KubernetesEvent[] }) {
  if (events.length === 0) {
    return (
      <p className={`${css.line} text3`}>
        <IfComplete>No events were found in the hour before this time.</IfComplete>
      </p>
    );
  }
  return (
    <Table label="Events" heads={["Time", "Type", "Reason", "Object", "Message"]}>
      {events.map((event, index) => (
        <tr key={index}>
          <th scope="row">{formatClock(event.time)}</th>
          <td className={event.warning ? "warnText" : "text2"}>
            {event.warning ? "Warning" : "Normal"}
          </td>
          <td>{plainText(event.reason)}</td>
          <td>{plainText(`${event.objectKind} ${event.objectName}`)}</td>
          <td>{plainText(event.message)}</td>
        </tr>
      ))}
    </Table>
  );
}

interface TableProps {
  readonly label: string;
  readonly heads: readonly string[];
  readonly children: React.ReactNode;
}

function Table({ label, heads, children }: TableProps) {
  return (
    <table className={`${sections.table} ${css.table}`} aria-label={label}>
      <thead>
        <tr>
          {heads.map((head) => (
            <th key={head} scope="col">
              {head}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>{children}</tbody>
    </table>
  );
}
