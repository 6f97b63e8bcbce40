import { X } from "lucide-react";
import { useId, useState } from "react";
import { Input, Select } from "../controls/fields";
import { isChosen } from "../controls/isChosen";
import { plainText } from "../controls/plainText";
import {
  choicesOf,
  OPERATORS,
  readQuery,
  withShown,
  writeQuery,
  type BuiltQuery,
  type LabelFilter,
} from "./builder";
import { useLabelNames, useLabelValues, useMetricType } from "./useMetrics";
import css from "./metrics.module.css";

/** The variables of the dashboard that a query belongs to. */
export interface BuilderVariables {
  readonly offered: readonly { readonly name: string; readonly several?: boolean }[];
  /** Substitutes their current values in a selector. */
  readonly interpolate: (selector: string) => string;
}

const NO_VARIABLES: BuilderVariables = { offered: [], interpolate: (selector) => selector };

interface QueryBuilderProps {
  /** The current PromQL query. */
  readonly text: string;
  readonly runQuery: (text: string) => void;
  readonly variables?: BuilderVariables;
}

/** A form for a query's function, grouping and filters, kept in sync with the PromQL above it. */
export function QueryBuilder({ text, runQuery, variables = NO_VARIABLES }: QueryBuilderProps) {
  const type = useMetricType(text);
  const built = readQuery(text, type);
  const selector = built ? variables.interpolate(selectorOf(built)) : "";
  const names = useLabelNames(selector);
  if (!built) {
    return null;
  }
  const change = (part: Partial<BuiltQuery>) => runQuery(writeQuery({ ...built, ...part }, type));
  const choices = choicesOf(type);
  const free = names.filter((one) => one !== "__name__" && one !== "le");
  return (
    <div className={css.builder} role="group" aria-label="Metric query builder">
      <label>
        <span>Show</span>
        <Select
          options={
            choices.some(([shown]) => shown === built.shown) ? choices : [built.shown, ...choices]
          }
          value={built.shown}
          change={(shown) => runQuery(writeQuery(withShown(built, shown), type))}
        />
      </label>
      <span>by</span>
      {built.by.map((one) => (
        <Chosen
          key={one}
          text={one}
          remove={() => change({ by: built.by.filter((other) => other !== one) })}
        />
      ))}
      <Select<string>
        aria-label="Group by"
        options={[
          ["", built.by.length === 0 ? "nothing" : "also"],
          ...free.filter((one) => !built.by.includes(one)),
        ]}
        value=""
        change={(label) => change({ by: [...built.by, label] })}
      />
      <span>where</span>
      {built.filters.map((one, index) => (
        <Chosen
          key={index}
          text={`${one.label} ${one.operator} ${one.value}`}
          remove={() => change({ filters: built.filters.filter((_, at) => at !== index) })}
        />
      ))}
      <NewFilter
        labels={free}
        selector={selector}
        variables={variables.offered}
        add={(filter) => change({ filters: [...built.filters, filter] })}
      />
    </div>
  );
}

function selectorOf(built: BuiltQuery): string {
  return writeQuery({ ...built, by: [], shown: "value" }, "gauge");
}

function Chosen({ text, remove }: { readonly text: string; readonly remove: () => void }) {
  return (
    <button type="button" className={css.chosen} onClick={remove} title="Remove">
      <span className="cut">{plainText(text)}</span>
      <X size={11} aria-label="remove" />
    </button>
  );
}

interface NewFilterProps {
  readonly labels: readonly string[];
  readonly selector: string;
  readonly variables: BuilderVariables["offered"];
  readonly add: (filter: LabelFilter) => void;
}

/** First a label, then an operator and one of the label's values or a variable. */
function NewFilter({ labels, selector, variables, add }: NewFilterProps) {
  const [label, setLabel] = useState("");
  const [operator, setOperator] = useState<LabelFilter["operator"]>("=");
  const values = useLabelValues(label, selector);
  const listId = useId();
  const references = variables.map((one) => `$${one.name}`);
  const choose = (value: string) => {
    const isSeveral = variables[references.indexOf(value)]?.several;
    setLabel("");
    setOperator("=");
    add({ label, operator: !isSeveral ? operator : operator.startsWith("!") ? "!~" : "=~", value });
  };
  // A regular expression may begin with a value, so only Enter completes it.
  const complete = operator.endsWith("~") ? references : [...references, ...values];
  if (label === "") {
    return (
      <Select<string>
        aria-label="Filter by"
        options={[["", "any"], ...labels]}
        value=""
        change={setLabel}
      />
    );
  }
  return (
    <>
      <span className="mono">{plainText(label)}</span>
      <Select
        className="mono"
        aria-label="Operator"
        options={OPERATORS}
        value={operator}
        change={setOperator}
      />
      <Input
        list={listId}
        aria-label={`Value of ${plainText(label)}`}
        autoFocus
        onChange={(event) => isChosen(event, complete) && choose(event.target.value)}
        onKeyDown={(event) => {
          if (event.key === "Enter" && event.currentTarget.value !== "") {
            choose(event.currentTarget.value);
          } else if (event.key === "Escape") {
            setLabel("");
          }
        }}
      />
      <datalist id={listId}>
        {[...references, ...values].map((one) => (
          <option key={one}>{one}</option>
        ))}
      </datalist>
    </>
  );
}
