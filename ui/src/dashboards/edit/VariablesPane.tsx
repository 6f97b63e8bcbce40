import { Plus, Trash2, X } from "lucide-react";
import { useId } from "react";
import { Button } from "../../controls/Button";
import { Input, Select } from "../../controls/fields";
import { useLabelNames } from "../../metrics/useMetrics";
import { defined, type Dashboard, type Variable } from "../model";
import { labelValuesQuery, variableQueryOf } from "../variables/variableQuery";
import css from "./edit.module.css";

interface VariablesPaneProps {
  readonly dashboard: Dashboard;
  readonly change: (next: Dashboard, what?: string) => void;
  readonly close: () => void;
}

/** The editor for a dashboard's variables. */
export default function VariablesPane({ dashboard, change, close }: VariablesPaneProps) {
  const { variables } = dashboard;
  const set = (next: readonly Variable[], what?: string) =>
    change({ ...dashboard, variables: next }, what);
  const name =
    ["job", "service", "region", "value"].find(
      (one) => !variables.some((other) => other.name === one),
    ) ?? `value${variables.length}`;
  return (
    <aside className={css.variables} aria-label="Variables">
      <header>
        <h2>Variables</h2>
        <Button variant="ghost" icon onClick={close} aria-label="Close the variables">
          <X size={14} aria-hidden="true" />
        </Button>
      </header>
      <p className="text3">
        Viewers select values above the panels. Use <code>$name</code> in queries, such as{" "}
        <code>job=&quot;$name&quot;</code> or <code>service:$name</code>.
      </p>
      {variables.map((one, index) => (
        <VariableForm
          key={index}
          variable={one}
          change={(next, what) =>
            set(
              variables.map((other, at) => (at === index ? defined(next) : other)),
              `variable ${index} ${what}`,
            )
          }
          remove={() => set(variables.filter((_, at) => at !== index))}
        />
      ))}
      <Button
        onClick={() =>
          set([...variables, { name, query: labelValuesQuery("", name), several: true }])
        }
      >
        <Plus size={13} aria-hidden="true" />
        Variable
      </Button>
    </aside>
  );
}

interface VariableFormProps {
  readonly variable: Variable;
  readonly change: (next: Variable, what: string) => void;
  readonly remove: () => void;
}

/** Where a variable's values come from. */
type Source = "label" | "result" | "list" | "typed" | "filters";

function sourceOf({ query, values, filters }: Variable): Source {
  return filters
    ? "filters"
    : query !== undefined
      ? variableQueryOf(query)?.kind === "result"
        ? "result"
        : "label"
      : values !== undefined
        ? "list"
        : "typed";
}

function VariableForm({ variable, change, remove }: VariableFormProps) {
  const { name, label, query, values, several } = variable;
  const source = sourceOf(variable);
  const choose = (next: Source) =>
    change(
      {
        name,
        label,
        query:
          next === "label"
            ? labelValuesQuery("", name)
            : next === "result"
              ? "query_result()"
              : undefined,
        values: next === "list" ? [] : undefined,
        several: next === "typed" || next === "filters" ? undefined : several,
        filters: next === "filters" || undefined,
      },
      "source",
    );
  return (
    <fieldset>
      <legend className="mono">${name}</legend>
      <label>
        <span>Name</span>
        <Input
          className="mono"
          value={name}
          change={(value) =>
            change({ ...variable, name: value.replace(/\W/g, "") || name }, "name")
          }
        />
      </label>
      <label>
        <span>Display name</span>
        <Input
          value={label ?? ""}
          placeholder={name}
          change={(value) => change({ ...variable, label: value || undefined }, "label")}
        />
      </label>
      <label>
        <span>Type</span>
        <Select
          options={[
            ["label", "Label values"],
            ["result", "Query result"],
            ["list", "Custom list"],
            ["typed", "Text box"],
            ["filters", "Ad hoc filters"],
          ]}
          value={source}
          change={choose}
        />
      </label>
      {query !== undefined && (
        <LabelFields
          query={query}
          change={(next) => change({ ...variable, query: next }, "query")}
        />
      )}
      {query !== undefined && (
        <label>
          <span>Regex</span>
          <Input
            className="mono"
            value={variable.regex ?? ""}
            placeholder={source === "result" ? '/job="([^"]+)/' : "all values"}
            change={(value) => change({ ...variable, regex: value || undefined }, "regex")}
          />
        </label>
      )}
      {source === "list" && (
        <label>
          <span>Values</span>
          <Input
            defaultValue={values?.join(", ")}
            placeholder="eu, us, asia"
            change={(value) =>
              change(
                {
                  ...variable,
                  values: value
                    .split(",")
                    .map((one) => one.trim())
                    .filter((one) => one !== ""),
                },
                "values",
              )
            }
          />
        </label>
      )}
      {source === "typed" && (
        <label>
          <span>Default</span>
          <Input
            value={variable.chosen?.[0] ?? ""}
            change={(value) =>
              change({ ...variable, chosen: value === "" ? undefined : [value] }, "chosen")
            }
          />
        </label>
      )}
      <div>
        {(source === "label" || source === "filters") && (
          <label className={css.check}>
            <input
              type="checkbox"
              checked={variable.language === "logql"}
              onChange={(event) =>
                change(
                  { ...variable, language: event.target.checked ? "logql" : undefined },
                  "language",
                )
              }
            />{" "}
            Use log labels
          </label>
        )}
        {source !== "filters" && (
          <label className={css.check}>
            <input
              type="checkbox"
              checked={variable.hidden ?? false}
              onChange={(event) =>
                change({ ...variable, hidden: event.target.checked || undefined }, "hidden")
              }
            />{" "}
            Hidden
          </label>
        )}
      </div>
      <div>
        {source !== "typed" && source !== "filters" && (
          <label className={css.check}>
            <input
              type="checkbox"
              checked={several ?? false}
              onChange={(event) =>
                change({ ...variable, several: event.target.checked || undefined }, "several")
              }
            />{" "}
            Multi-value
          </label>
        )}
        <Button variant="ghost" onClick={remove}>
          <Trash2 size={13} aria-hidden="true" />
          Remove
        </Button>
      </div>
    </fieldset>
  );
}

function LabelFields({
  query,
  change,
}: {
  readonly query: string;
  readonly change: (query: string) => void;
}) {
  const read = variableQueryOf(query);
  const parts = read?.kind === "values" ? read : undefined;
  const known = useLabelNames(parts?.selector || '{__name__=~".+"}');
  const listId = useId();
  if (parts === undefined) {
    return (
      <label>
        <span>Query</span>
        <Input className="mono" value={query} change={change} />
      </label>
    );
  }
  return (
    <>
      <label>
        <span>Label</span>
        <Input
          className="mono"
          list={listId}
          value={parts.label}
          change={(value) => change(labelValuesQuery(parts.selector, value.replace(/[^\w.]/g, "")))}
        />
      </label>
      <datalist id={listId}>
        {known
          .filter((one) => one !== "__name__")
          .map((one) => (
            <option key={one}>{one}</option>
          ))}
      </datalist>
      <label>
        <span>Selector</span>
        <Input
          className="mono"
          value={parts.selector}
          placeholder="Optional, such as up"
          change={(value) => change(labelValuesQuery(value, parts.label))}
        />
      </label>
    </>
  );
}
