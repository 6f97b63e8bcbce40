import { ChevronDown, ChevronRight, Search } from "lucide-react";
import { useState } from "react";
import { Figure } from "../../controls/Figure";
import { plainText } from "../../controls/plainText";
import { useFirst } from "../../controls/ShowMore";
import { ServiceSquare } from "../../controls/text";
import { formatShort } from "../../time/format";
import type { Facet, FacetValue } from "./facet";
import type { Facets } from "./useFacets";
import controls from "../../controls/controls.module.css";
import css from "./facets.module.css";

/** Facets that are open until someone closes them. */
const OPEN_AT_FIRST = 6;
const VALUES_AT_FIRST = 5;
const FACETS_AT_FIRST = 100;

const hasChoice = (facet: Facet) => facet.values.some((one) => one.isChosen);

interface FacetPanelProps extends Facets {
  readonly toggle: (field: string, value: string) => void;
}

/** Every field of the matching records with its most frequent values; choosing one writes the condition into the query. */
export function FacetPanel({ facets, isStale, isSampled, isLoading, toggle }: FacetPanelProps) {
  const [wanted, setWanted] = useState("");
  const [turned, setTurned] = useState<ReadonlySet<string>>(new Set());
  const text = wanted.trim().toLowerCase();
  const matching = facets.filter(
    (facet) =>
      text === "" ||
      facet.field.toLowerCase().includes(text) ||
      facet.values.some((one) => one.text.toLowerCase().includes(text)),
  );
  // A field with a chosen value is always listed.
  const [first, more] = useFirst(
    matching.filter((facet) => !hasChoice(facet)),
    FACETS_AT_FIRST,
  );
  const listed = new Set(first);
  const shown = matching.filter((facet) => listed.has(facet) || hasChoice(facet));
  const turn = (field: string) =>
    setTurned(
      (before) =>
        new Set(
          before.has(field) ? [...before].filter((one) => one !== field) : [...before, field],
        ),
    );
  return (
    <aside className={`${css.facets} ${isStale ? css.stale : ""}`} aria-label="Facets" tabIndex={0}>
      <label className={css.head}>
        <Search size={13} aria-hidden="true" />
        <input
          value={wanted}
          onChange={(event) => setWanted(event.target.value)}
          placeholder="Facets"
          aria-label="Find a field or value"
          spellCheck={false}
        />
      </label>
      {isLoading && <p className={css.sampled}>Loading the facets</p>}
      {isSampled && (
        <p className={css.sampled}>
          Counts are estimated from a sample. Rare values may be missing.
        </p>
      )}
      {shown.map((facet, index) => {
        const isOpen =
          text !== "" || (index < OPEN_AT_FIRST || hasChoice(facet)) !== turned.has(facet.field);
        return (
          <FacetSection
            key={facet.field}
            facet={facet}
            isOpen={isOpen}
            turn={() => turn(facet.field)}
            toggle={(value) => toggle(facet.field, value)}
          />
        );
      })}
      {more}
    </aside>
  );
}

interface FacetSectionProps {
  readonly facet: Facet;
  readonly isOpen: boolean;
  readonly turn: () => void;
  readonly toggle: (value: string) => void;
}

function FacetSection({ facet, isOpen, turn, toggle }: FacetSectionProps) {
  const [isWhole, setWhole] = useState(false);
  const Caret = isOpen ? ChevronDown : ChevronRight;
  const isService = facet.field === "service" || facet.field === "service_name";
  const most = Math.max(1, ...facet.values.map((one) => one.count));
  const values = isWhole
    ? facet.values
    : facet.values.filter((one, index) => index < VALUES_AT_FIRST || one.isChosen);
  return (
    <section className={css.facet}>
      <h2>
        <button type="button" onClick={turn} aria-expanded={isOpen}>
          <Caret size={12} aria-hidden="true" />
          <span className="cut">{facet.field}</span>
          <small>{facet.distinct}</small>
        </button>
      </h2>
      {isOpen &&
        values.map((value) => (
          <label key={value.text} className={css.value}>
            <span className={css.share}>
              <i style={{ width: `${(100 * value.count) / most}%` }} />
            </span>
            <input
              type="checkbox"
              className={controls.checkbox}
              checked={value.isChosen}
              onChange={() => toggle(value.text)}
            />
            {isService && <ServiceSquare service={value.text} />}
            {facet.field === "severity" && (
              <i className={css.severity} data-severity={value.text} />
            )}
            <ValueName value={value} />
            <small>
              <Figure value={value.count} format={formatShort} />
            </small>
          </label>
        ))}
      {isOpen && facet.values.length > values.length && (
        <button type="button" className={css.more} onClick={() => setWhole(true)}>
          {facet.values.length - values.length} more
        </button>
      )}
    </section>
  );
}

const NAME_CHARACTERS = 19;
const TAIL_CHARACTERS = 12;

/** Long values are cut in their middle: names of packages and hosts differ at their end. */
function ValueName({ value: { text } }: { readonly value: FacetValue }) {
  if (text === "") {
    return <span className="text3">empty</span>;
  }
  const shown =
    text.length <= NAME_CHARACTERS
      ? text
      : `${text.slice(0, NAME_CHARACTERS - TAIL_CHARACTERS - 1)}…${text.slice(-TAIL_CHARACTERS)}`;
  return (
    <span className="cut" title={text}>
      {plainText(shown)}
    </span>
  );
}
