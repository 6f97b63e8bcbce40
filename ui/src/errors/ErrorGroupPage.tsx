import { Link, useNavigate, useParams, useSearch } from "@tanstack/react-router";
import { useMemo } from "react";
import { isPartial } from "../api/completeness";
import type { ErrorGroupDetails } from "../api/errorGroups";
import { BasedOn } from "../app/pageStatus";
import { keepShared, type SharedSearch } from "../app/search";
import { useSession } from "../app/session";
import { usePalette } from "../app/theme";
import { CopyButton } from "../controls/CopyButton";
import { Fact } from "../controls/Fact";
import { plainText } from "../controls/plainText";
import sections from "../controls/sections.module.css";
import { Failure, LoadingBar, StaleStrip } from "../controls/states";
import { StatusBar } from "../controls/StatusBar";
import { TimeChart } from "../series/TimeChart";
import services from "../services/services.module.css";
import { formatIso, formatStep, formatWall } from "../time/format";
import { StackTraceView } from "../trace/stack/StackTraceView";
import { SkeletonRows } from "../traces/SkeletonRows";
import { COUNTING_NOTE, totalText, StatusChips, trendOf, typeText } from "./groupParts";
import { ExampleTable, VersionTable } from "./GroupTables";
import { MemberTable } from "./MemberTable";
import { StatusActions } from "./StatusActions";
import { useErrorGroup } from "./useErrorGroups";
import css from "./errors.module.css";

/** One error group: its trend, stack trace, members, versions and example traces. */
export function ErrorGroupPage() {
  const { id } = useParams({ from: "/errors/$id" });
  const shared = keepShared(useSearch({ from: "/errors/$id" }));
  const result = useErrorGroup(id);
  const data = result.data;
  return (
    <>
      <LoadingBar on={result.isFetching} />
      {result.error && data && <StaleStrip query={result} />}
      <header className={`${services.head} ${css.head}`}>
        <Link to="/errors" search={shared} className="accentText">
          Errors
        </Link>
        <h1 className="cut">{data ? typeText(data.group) : "Error group"}</h1>
        {data && <StatusChips group={data.group} />}
        <span className="grow" />
        {data && <StatusActions details={data} />}
      </header>
      {data ? (
        <BasedOn results={[data]}>
          <Details details={data} shared={shared} />
        </BasedOn>
      ) : result.error ? (
        <Failure what="Could not load the error group" query={result} />
      ) : (
        <SkeletonRows />
      )}
      <StatusBar />
    </>
  );
}

interface DetailsProps {
  readonly details: ErrorGroupDetails;
  readonly shared: SharedSearch;
}

function Details({ details, shared }: DetailsProps) {
  const { group, stackTrace, examples, members } = details;
  return (
    <div className={css.details}>
      <p className={css.message}>{plainText(group.message)}</p>
      <dl className={sections.facts}>
        <Fact
          name="Count in the time range"
          value={`${isPartial(details) ? "at least " : ""}${totalText(group)}`}
        />
        <Fact name="First seen" value={formatWall(group.firstSeen)} />
        <Fact name="Last seen" value={formatWall(group.lastSeen)} />
        {group.wrapperType !== "" && (
          <Fact name="Wrapped in" value={plainText(group.wrapperType)} />
        )}
        {group.changed > 0n && (
          <Fact
            name="Status set"
            value={formatWall(group.changed)}
            note={group.principal && `by ${plainText(group.principal)}`}
          />
        )}
      </dl>
      <Trend details={details} />
      <div className={css.columns}>
        <section>
          <h2>Stack trace</h2>
          {stackTrace === "" ? (
            <p className="text2">
              The exception has no stack trace, so it is grouped by its message.
            </p>
          ) : (
            <StackTraceView text={stackTrace}>
              <CopyButton text={stackTrace} what="stack trace" />
            </StackTraceView>
          )}
        </section>
        <section>
          {members.length > 0 && (
            <>
              <h2>Members</h2>
              <MemberTable members={members} shared={shared} />
            </>
          )}
          <h2>Versions</h2>
          <VersionTable group={group} shared={shared} />
          <h2>Examples</h2>
          {examples.length === 0 ? (
            <p className="text2">The group did not occur in this time range.</p>
          ) : (
            <ExampleTable examples={examples} shared={shared} />
          )}
          <p className={`${css.note} text3`}>{COUNTING_NOTE}.</p>
        </section>
      </div>
    </div>
  );
}

function Trend({ details: { group, grid } }: { readonly details: ErrorGroupDetails }) {
  const { range } = useSession();
  const navigate = useNavigate({ from: "/errors/$id" });
  const { error: colour } = usePalette();
  const name = `Occurrences per ${formatStep(grid.stepNanos)}${group.weightedTrend.length > 0 ? ", weighted for sampling" : ""}`;
  const lines = useMemo(
    () => [{ name, colour, values: Float64Array.from(trendOf(group)) }],
    [name, colour, group],
  );
  const ground = useMemo(
    () => ({ moments: group.newSince ? [group.newSince.time] : [] }),
    [group.newSince],
  );
  return (
    <section className={css.trend}>
      <h2>{name}</h2>
      <TimeChart
        label={name}
        grid={grid}
        range={range}
        lines={lines}
        unit=""
        shape="bars"
        ground={ground}
        zoomTo={({ start, end }) =>
          void navigate({
            search: (before) => ({ ...before, from: formatIso(start), to: formatIso(end) }),
          })
        }
      />
    </section>
  );
}
