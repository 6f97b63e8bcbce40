import { ChevronDown, Plus, X } from "lucide-react";
import type { MouseEvent } from "react";
import { ExactSwitch } from "../controls/Accuracy";
import { Button } from "../controls/Button";
import { Segments, Select } from "../controls/fields";
import { plainText } from "../controls/plainText";
import { writeColumns } from "../logs/list/columns";
import { fieldText } from "../logs/query/terms";
import { FieldPicker } from "../query/FieldPicker";
import type { Fields } from "./fields";
import {
  CALCULATIONS_MAX,
  COLUMNS_MAX,
  FUNCTIONS,
  GROUP_FIELDS_MAX,
  nameOf,
  quantileOf,
  writeCalculations,
  type Calculation,
  type FunctionName,
} from "./model";
import { useAnalysis } from "./useAnalysis";
import { ViewTabs } from "./ViewTabs";
import css from "./analysis.module.css";

/** The two signals share no filter and no fields. */
const CLEARED = Object.fromEntries(
  ["q", "lang", "by", "calc", "order", "cols", "sort"].map((name) => [name, undefined]),
);

/** Chooses the signal, the view, and the groups and calculations or the columns. */
export function Builder({ fields }: { readonly fields: Fields }) {
  const { analysis, change } = useAnalysis();
  const { signal, view } = analysis;
  return (
    <>
      <div className={css.bar}>
        <Segments
          label="Signal"
          options={[
            ["spans", "Spans"],
            ["logs", "Logs"],
          ]}
          value={signal}
          change={(one) =>
            one !== signal && change({ ...CLEARED, signal: one === "logs" ? one : undefined })
          }
        />
        <ViewTabs chosen={view === "table" ? undefined : view} />
      </div>
      <div className={css.bar}>
        {view === "spans" ? (
          <FieldList
            label="Columns"
            chosen={analysis.columns}
            max={COLUMNS_MAX}
            fields={fields.all}
            set={(columns) => change({ cols: writeColumns(columns) })}
          />
        ) : (
          <>
            <FieldList
              label="Group by"
              chosen={analysis.by}
              max={GROUP_FIELDS_MAX}
              fields={fields.all.filter((one) => one.type !== "time")}
              set={(by) => change({ by: writeColumns(by), order: undefined })}
            />
            <Calculations fields={fields.numeric} />
            {signal === "spans" &&
              analysis.calculations.some((one) => quantileOf(one.function)) && (
                <ExactSwitch
                  isOn={analysis.isExact}
                  set={(isOn) => change({ exact: isOn ? "on" : undefined })}
                />
              )}
          </>
        )}
      </div>
    </>
  );
}

interface FieldListProps {
  readonly label: string;
  readonly chosen: readonly string[];
  readonly max: number;
  readonly fields: Fields["all"];
  readonly set: (fields: readonly string[]) => void;
}

function FieldList({ label, chosen, max, fields, set }: FieldListProps) {
  return (
    <div className={css.choices} role="group" aria-label={label} tabIndex={-1}>
      <span className="text3">{label}</span>
      {chosen.map((field) => (
        <span key={field} className={css.choice}>
          <span className="mono cut">{plainText(field)}</span>
          <Remove name={field} remove={() => set(chosen.filter((one) => one !== field))} />
        </span>
      ))}
      {chosen.length < max && (
        <FieldPicker
          label={label}
          fields={fields.filter((one) => !chosen.includes(one.insert))}
          choose={(field) => set([...chosen, field])}
          typed={fieldText}
        >
          <Plus size={13} aria-hidden="true" /> Add field
        </FieldPicker>
      )}
    </div>
  );
}

function Calculations({ fields }: { readonly fields: Fields["numeric"] }) {
  const { analysis, change } = useAnalysis();
  const { calculations } = analysis;
  const set = (next: readonly Calculation[]) =>
    change({ calc: writeCalculations(next), order: undefined });
  const replace = (index: number, next: Calculation) =>
    set(calculations.map((one, at) => (at === index ? next : one)));
  const defaultField =
    calculations.find((one) => one.field !== "")?.field ??
    (analysis.signal === "spans" ? "duration" : "");
  return (
    <div className={css.choices} role="group" aria-label="Calculate" tabIndex={-1}>
      <span className="text3">Calculate</span>
      {[...calculations.entries()].map(([index, one]) => (
        <span key={index} className={css.calculation}>
          <Select
            aria-label={`Function ${index + 1}`}
            options={Object.entries(FUNCTIONS) as [FunctionName, string][]}
            value={one.function}
            change={(value) =>
              replace(index, {
                function: value,
                field: value === "count" ? "" : one.field || defaultField,
              })
            }
          />
          {one.function !== "count" && (
            <FieldPicker
              label="Numeric field"
              fields={fields}
              choose={(field) => replace(index, { ...one, field })}
              typed={fieldText}
            >
              <span className="mono cut">{plainText(one.field) || "Choose a field"}</span>
              <ChevronDown size={12} aria-hidden="true" />
            </FieldPicker>
          )}
          {calculations.length > 1 && (
            <Remove
              name={nameOf(one)}
              remove={() => set(calculations.filter((_, at) => at !== index))}
            />
          )}
        </span>
      ))}
      {calculations.length < CALCULATIONS_MAX && (
        <Button onClick={() => set([...calculations, { function: "avg", field: defaultField }])}>
          <Plus size={13} aria-hidden="true" /> Add calculation
        </Button>
      )}
    </div>
  );
}

function Remove({ name, remove }: { readonly name: string; readonly remove: () => void }) {
  const onClick = (event: MouseEvent<HTMLElement>) => {
    // The button disappears, so its group keeps the keyboard focus.
    event.currentTarget.closest<HTMLElement>("[role=group]")?.focus();
    remove();
  };
  return (
    <Button variant="ghost" icon aria-label={`Remove ${name}`} title="Remove" onClick={onClick}>
      <X size={13} aria-hidden="true" />
    </Button>
  );
}
