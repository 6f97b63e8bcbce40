import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { ChevronDown, ChevronRight } from "lucide-react";
import { useState } from "react";
import { coverageOfResult } from "../api/completeness";
import * as conventions from "../api/generated/conventions";
import { listAttributeValues, VALUES_MAX, type KnownKey, type ValueSource } from "../api/traces";
import { BasedOn } from "../app/pageStatus";
import { ESTIMATED } from "../app/queries";
import { useSession } from "../app/session";
import { useSteady } from "../app/steady";
import { useRemembered } from "../app/useRemembered";
import { Input } from "../controls/fields";
import { Figure } from "../controls/Figure";
import controls from "../controls/controls.module.css";
import { IfComplete } from "../controls/partial";
import { plainText } from "../controls/plainText";
import { ServiceSquare } from "../controls/text";
import { traceKey } from "../explain/condition";
import { topLevelParts, withoutPart } from "../query/edit";
import { chosenValues, serverQuery, withToggledValue, type TraceQuery } from "../query/traceQuery";
import { formatCount, formatShort } from "../time/format";
import type { ResolvedRange } from "../time/range";
import css from "./traces.module.css";
import { useFacetKeys } from "./useFacetKeys";

const SHOWN_AT_FIRST = 8;
const FOUND_MAX = 20;

interface Facet {
  /** As in the filter bar. */
  readonly key: string;
  readonly name: string;
  readonly source: ValueSource;
}

const OWN: readonly Facet[] = [
  { key: "status", name: "Status", source: { intrinsic: "status" } },
  { key: "service", name: "Service", source: { intrinsic: "service" } },
  { key: "name", name: "Operation", source: { intrinsic: "name" } },
];
const OPEN_AT_FIRST: readonly string[] = OWN.map((one) => one.key);

/** Attributes that most systems have and most questions are about; the others are found by name. */
const DEFAULT_KEYS: readonly string[] = [
  "service.version",
  ...conventions.ENVIRONMENT,
  "host.name",
  "k8s.namespace.name",
  "k8s.pod.name",
  "cloud.region",
  "http.route",
  ...conventions.HTTP_STATUS,
  "rpc.method",
  ...conventions.MESSAGING_DESTINATION,
  ...conventions.DB_SYSTEM,
  "error.type",
  "exception.type",
];

interface FacetsProps {
  /** The range of the plot and the lists. */
  readonly range: ResolvedRange;
  readonly query: TraceQuery;
  readonly change: (query: TraceQuery) => void;
}

/** Fields and attributes with their most frequent values; choosing one writes the condition into the query. */
export function Facets({ range, query, change }: FacetsProps) {
  const [wanted, setWanted] = useState("");
  const [open, setOpen] = useRemembered("open facets", OPEN_AT_FIRST);
  const known = useFacetKeys(range, wanted !== "");
  const facets = [...OWN, ...attributeFacets(known.data ?? [], wanted)].filter((one) =>
    one.name.toLowerCase().includes(wanted.toLowerCase()),
  );
  const toggle = (facet: Facet) =>
    setOpen(
      open.includes(facet.key) ? open.filter((one) => one !== facet.key) : [...open, facet.key],
    );
  return (
    <aside className={css.facets} aria-label="Facets" tabIndex={0}>
      <h2>
        <Input
          value={wanted}
          change={setWanted}
          placeholder="Find an attribute"
          aria-label="Find an attribute"
        />
      </h2>
      {facets.map((facet) => (
        <FacetSection
          key={facet.key}
          facet={facet}
          open={open.includes(facet.key)}
          toggle={() => toggle(facet)}
          range={range}
          query={query}
          change={change}
        />
      ))}
      {facets.length === 0 && (
        <p className={css.noFacet}>
          <IfComplete>No matching attributes in this time range.</IfComplete>
        </p>
      )}
    </aside>
  );
}

function attributeFacets(known: readonly KnownKey[], wanted: string): Facet[] {
  const listed =
    wanted === ""
      ? DEFAULT_KEYS.flatMap((key) => known.filter((one) => one.key === key))
      : known
          .filter((one) => one.key.toLowerCase().includes(wanted.toLowerCase()))
          .slice(0, FOUND_MAX);
  return listed
    .filter((one) => one.key !== "service.name")
    .map(({ key, level }) => ({
      key: traceKey({ key, level }),
      name: key,
      source: { key, level },
    }));
}

type FacetSectionProps = FacetsProps & {
  readonly facet: Facet;
  readonly open: boolean;
  readonly toggle: () => void;
};

function FacetSection({ facet, open, toggle, range, query, change }: FacetSectionProps) {
  const [all, setAll] = useState(false);
  const values = useFacetValues(facet, range, query, open);
  const { origin, isPartial, isEstimate } = coverageOfResult(values.data);
  const listed = useSteady(origin).order(values.data ?? [], (one) => `${one.type} ${one.text}`);
  const chosen = chosenValues(
    query,
    facet.key,
    listed.map((one) => one.text),
  );
  const missing = chosen
    .filter((text) => !listed.some((one) => one.text === text))
    .map((text) => ({ text, count: 0 }));
  const most = Math.max(1, ...listed.map((one) => one.count));
  const shown = [...missing, ...(all ? listed : listed.slice(0, SHOWN_AT_FIRST))];
  const Caret = open ? ChevronDown : ChevronRight;
  return (
    <BasedOn results={[values.data]}>
      <section className={css.facet}>
        <h3>
          <button type="button" aria-expanded={open} onClick={toggle}>
            <Caret size={12} aria-hidden="true" />
            <span className="cut" title={plainText(facet.name)}>
              {plainText(facet.name)}
            </span>
            {open && listed.length > 0 && (
              <small>
                {(isPartial || isEstimate || listed.length >= VALUES_MAX) && "≥\u202f"}
                {listed.length}
              </small>
            )}
          </button>
        </h3>
        {open &&
          shown.map((value) => (
            <label key={value.text} className={css.value}>
              <span className={css.share}>
                <i style={{ width: `${(100 * value.count) / most}%` }} />
              </span>
              <input
                type="checkbox"
                className={controls.checkbox}
                checked={chosen.includes(value.text)}
                onChange={() => change(withToggledValue(query, facet.key, value.text))}
              />
              {facet.key === "service" && <ServiceSquare service={value.text} />}
              {facet.key === "status" && value.text === "error" && (
                <i className={`${controls.dot} ${controls.dotError}`} />
              )}
              <span className="cut" title={plainText(value.text)}>
                {plainText(value.text) || "(empty)"}
              </span>
              {values.data && (
                <small title={isEstimate ? undefined : `${formatCount(value.count)} spans`}>
                  <Figure value={value.count} format={formatShort} />
                </small>
              )}
            </label>
          ))}
        {open && listed.length > SHOWN_AT_FIRST && !all && (
          <button type="button" className={css.more} onClick={() => setAll(true)}>
            {listed.length - SHOWN_AT_FIRST} more
          </button>
        )}
        {open && values.data && shown.length === 0 && (
          <p className={css.noFacet}>
            <IfComplete>No value</IfComplete>
          </p>
        )}
      </section>
    </BasedOn>
  );
}

/** The facet's values among the spans that match all other conditions. */
function useFacetValues(
  { key: facetKey, source }: Facet,
  range: ResolvedRange,
  query: TraceQuery,
  enabled: boolean,
) {
  const { http, key } = useSession();
  const { filter, query: traceql } = serverQuery(without(query, facetKey));
  return useQuery({
    queryKey: ["facet", source, filter, traceql, ...key],
    queryFn: ({ signal }) =>
      listAttributeValues(http, { source, contains: "", range, filter, query: traceql }, signal),
    enabled,
    meta: ESTIMATED,
    placeholderData: keepPreviousData,
  });
}

function without(query: TraceQuery, key: string): TraceQuery {
  if (query.language === "traceql") {
    return query;
  }
  const own = topLevelParts(query.text).filter(
    (part) => part.kind === "condition" && part.key.text === key,
  );
  return { ...query, text: own.reduceRight((text, part) => withoutPart(text, part), query.text) };
}
