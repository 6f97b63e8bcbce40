import { useNavigate, useSearch } from "@tanstack/react-router";
import { X } from "lucide-react";
import { useState } from "react";
import type { ErrorGroup, ErrorGroups } from "../api/errorGroups";
import { BasedOn } from "../app/pageStatus";
import { keepShared, type ErrorsSearch } from "../app/search";
import { useServiceAccess } from "../app/useOwner";
import { Button } from "../controls/Button";
import { Input, Segments } from "../controls/fields";
import { GuardedButton } from "../controls/GuardedButton";
import { AtLeast, NoResults } from "../controls/partial";
import { plainText } from "../controls/plainText";
import { ShowMore } from "../controls/ShowMore";
import { Failure, LoadingBar, Message } from "../controls/states";
import { StatusBar } from "../controls/StatusBar";
import services from "../services/services.module.css";
import { HiddenServiceMessage } from "../services/HiddenService";
import { formatCount } from "../time/format";
import { SkeletonRows } from "../traces/SkeletonRows";
import { ErrorTable } from "./ErrorTable";
import { GroupingDialog } from "./GroupingDialog";
import { COUNTING_NOTE } from "./groupParts";
import { MergeBar } from "./MergeBar";
import { NewSince } from "./NewSince";
import { NotificationSettings } from "./NotificationSettings";
import { useErrorGroups } from "./useErrorGroups";
import css from "./errors.module.css";

const KEYS = [
  { keys: ["j", "k"], does: "move" },
  { keys: ["Enter"], does: "open group" },
  { keys: ["x"], does: "select" },
  { keys: ["/"], does: "filter" },
];

const FIRST_GROUPS = 100;
const GROUPS_MAX = 10_000;

const STATUSES = [
  [undefined, "Unresolved"],
  ["regressed", "Regressed"],
  ["resolved", "Resolved"],
  ["ignored", "Ignored"],
] as const;

/** The error groups of the time range, the most frequent first. */
export function ErrorsPage() {
  const search = useSearch({ from: "/errors" });
  const navigate = useNavigate({ from: "/errors" });
  const [limit, setLimit] = useState(FIRST_GROUPS);
  const result = useErrorGroups(search, limit);
  const data = result.data;
  const [isGroupingOpen, showGrouping] = useState(false);
  // The selection outlasts a change of the filters, so that groups of different lists can be merged.
  const [selected, select] = useState<readonly ErrorGroup[]>([]);
  const toggle = (group: ErrorGroup) => {
    const others = selected.filter((one) => one.id !== group.id);
    select(others.length < selected.length ? others : [...selected, group]);
  };
  const go = (change: Partial<ErrorsSearch>) =>
    void navigate({ search: (before) => ({ ...before, ...change }) });
  return (
    <>
      <LoadingBar on={result.isFetching} />
      <header className={`${services.head} ${css.head}`}>
        <h1>Errors</h1>
        <Segments
          label="Status"
          options={STATUSES}
          value={search.status}
          change={(status) => go({ status })}
        />
        <Input
          key={search.q}

          defaultValue={search.q}
          onKeyDown={({ key, currentTarget }) =>
            key === "Enter" && go({ q: currentTarget.value.trim() || undefined })
          }
          placeholder="Type, message or frame"
          aria-label="Filter by type, message or frame"
          data-query
        />
        {search.service !== undefined && (
          <Button
            aria-label={`Remove the filter for ${plainText(search.service)}`}
            onClick={() => go({ service: undefined, version: undefined })}
          >
            {plainText(search.service)} <X size={12} aria-hidden="true" />
          </Button>
        )}
        <span className="grow" />
        {data && <NotificationSettings stored={data.notifications} />}
        <GuardedButton
          needs="read"
          rpc="ErrorService/GetErrorGrouping"
          onClick={() => showGrouping(true)}
        >
          Grouping
        </GuardedButton>
      </header>
      {isGroupingOpen && <GroupingDialog close={() => showGrouping(false)} />}
      <NewSince deploys={data?.deploys ?? []} search={search} go={go} />
      {result.error ? (
        <Failure what="Could not list the errors" query={result} />
      ) : data === undefined ? (
        <SkeletonRows />
      ) : data.groups.length === 0 ? (
        <NoGroups data={data} search={search} />
      ) : (
        <div className={services.list}>
          <BasedOn results={[data]}>
            <ErrorTable
              groups={data.groups}
              selected={selected}
              toggle={toggle}
              shared={keepShared(search)}
            />
          </BasedOn>
          {limit < GROUPS_MAX && (
            <ShowMore
              left={data.total - data.groups.length}
              show={() => setLimit(Math.min(GROUPS_MAX, 3 * limit))}
            />
          )}
          <p className={`${css.note} text3`}>{COUNTING_NOTE}.</p>
        </div>
      )}
      {selected.length > 0 && <MergeBar selected={selected} clear={() => select([])} />}
      <StatusBar keys={KEYS}>
        {data && (
          <span>
            {data.total > data.groups.length &&
              `The ${formatCount(data.groups.length)} most frequent of `}
            <AtLeast inWords />
            <b>{formatCount(data.total)}</b> {data.total === 1 ? "group" : "groups"}
          </span>
        )}
      </StatusBar>
    </>
  );
}

function NoGroups({ data, search }: { readonly data: ErrorGroups; readonly search: ErrorsSearch }) {
  const { isHidden } = useServiceAccess();
  if (search.service && isHidden(search.service)) {
    return <HiddenServiceMessage service={search.service} />;
  }
  if (search.new === "deploy" && data.deploys.length === 0) {
    return (
      <Message title="No deploy is recorded">
        <p>
          Anomaly detection records a deploy when the service.version of a service’s spans changes.
        </p>
      </Message>
    );
  }
  const isFiltered = search.q !== undefined || search.service !== undefined;
  const kind =
    search.new === undefined
      ? (search.status ?? "unresolved")
      : search.new === "deploy"
        ? "new or rising"
        : "new";
  return (
    <NoResults
      title={`No ${kind} errors in this time range${isFiltered ? " match the filters" : ""}`}
    >
      <p>
        Errors come from the exception events of spans, and from log records with exception
        attributes or a stack trace.
      </p>
    </NoResults>
  );
}
