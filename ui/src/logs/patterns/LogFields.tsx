import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { getLogFacets, type LogFacet } from "../../api/logFacets";
import { BasedOn } from "../../app/pageStatus";
import { ESTIMATED } from "../../app/queries";
import { useSession } from "../../app/session";
import { Figure } from "../../controls/Figure";
import { plainText } from "../../controls/plainText";
import { Failure, LoadingBar } from "../../controls/states";
import { VirtualRows } from "../../rows/VirtualRows";
import { formatPercent, formatShort } from "../../time/format";
import { keyOf, type LogSource } from "../source";
import css from "./patterns.module.css";

const VALUES = 8;
const LEVELS: Readonly<Record<string, string>> = {
  ATTRIBUTE_LEVEL_RESOURCE: "resource",
  ATTRIBUTE_LEVEL_SCOPE: "scope",
  ATTRIBUTE_LEVEL_ITEM: "record",
};

interface LogFieldsProps {
  readonly source: LogSource;
  readonly choose: (field: string, value: string) => void;
}

/** Every field that matching records have: how many have it, and with which values. */
export function LogFields({ source, choose }: LogFieldsProps) {
  const { http } = useSession();
  const query = source.language === "search" ? source.query : "";
  const result = useQuery({
    queryKey: ["log fields", http.tenant, ...keyOf(source)],
    queryFn: ({ signal }) => getLogFacets(http, { range: source.range, query }, [], VALUES, signal),
    meta: ESTIMATED,
    placeholderData: keepPreviousData,
  });
  if (result.error) {
    return <Failure what="Field statistics could not be loaded" query={result} />;
  }
  if (!result.data) {
    return <LoadingBar on />;
  }
  const { facets, total } = result.data;
  return (
    <BasedOn results={[result.data]}>
      <LoadingBar on={result.isFetching} />
      <div className={css.fieldHead}>
        <span>Field</span>
        <span>Source</span>
        <span className="number">Records</span>
        <span className="number">Values</span>
        <span>Most frequent</span>
      </div>
      <VirtualRows
        label="Fields"
        count={facets.length}
        renderRow={(index) => (
          <FieldRow
            key={`${facets[index].level} ${facets[index].field}`}
            facet={facets[index]}
            total={total}
            choose={choose}
          />
        )}
      />
    </BasedOn>
  );
}

function FieldRow({
  facet,
  total,
  choose,
}: {
  readonly facet: LogFacet;
  readonly total: number;
  readonly choose: LogFieldsProps["choose"];
}) {
  return (
    <div className={css.field}>
      <span className="cut" title={facet.field}>
        {facet.field}
      </span>
      <span className="text3">{LEVELS[facet.level ?? ""] ?? "record"}</span>
      <span className="number text2">
        <Figure
          value={facet.records / total}
          format={(one) => formatPercent(one, 1)}
          isCount={false}
        />
      </span>
      <span className="number text2">
        {formatShort(facet.distinct)}
        {facet.isAtLeast && "+"}
      </span>
      <span className={css.values}>
        {facet.values.map((one) => (
          <button
            key={`${one.type} ${one.text}`}
            type="button"
            onClick={() => choose(facet.field, one.text)}
            title="Filter for this value"
          >
            <span className="cut">{plainText(one.text) || "empty"}</span>
            <small>
              <Figure value={one.count} format={formatShort} />
            </small>
          </button>
        ))}
      </span>
    </div>
  );
}
