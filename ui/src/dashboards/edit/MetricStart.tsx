import { useId } from "react";
import { Input } from "../../controls/fields";
import { isChosen } from "../../controls/isChosen";
import { startQuery } from "../../metrics/startQuery";
import { useCatalogue } from "../../metrics/useMetrics";
import css from "./edit.module.css";

/** Starts a query from a metric, for users who do not write PromQL. */
export function MetricStart({ runQuery }: { readonly runQuery: (text: string) => void }) {
  const { data, isPending: isLoading } = useCatalogue();
  const { metrics = [], names = [] } = data ?? {};
  const suggestions = metrics.map((one) => one.name);
  const choose = (name: string) => {
    const metric = metrics.find((one) => one.name === name);
    if (metric) {
      runQuery(startQuery(metric, names));
    }
  };
  const listId = useId();
  return (
    <label className={css.legend}>
      <span>Or choose a metric</span>
      <Input
        list={listId}
        aria-label="Metric"
        disabled={isLoading}
        placeholder={isLoading ? "Loading" : `${metrics.length} available`}
        onChange={(event) => isChosen(event, suggestions) && choose(event.target.value)}
        onKeyDown={(event) => event.key === "Enter" && choose(event.currentTarget.value)}
      />
      <datalist id={listId}>
        {metrics.map((one) => (
          <option key={one.name} value={one.name}>
            {one.description}
          </option>
        ))}
      </datalist>
    </label>
  );
}
