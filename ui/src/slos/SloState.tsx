import type { SloStatus } from "../api/slos";
import { Chip } from "../controls/text";
import css from "./slos.module.css";
import { useSloFigures } from "./useSloFigures";

/** Whether an SLO is met, and any reason not to rely on that. Only a safe budget is green. */
export function SloState({ status }: { readonly status: SloStatus }) {
  const { state, burn, isAtRisk, isUncertain } = status;
  const warnings = [isAtRisk && "at risk", burn, isUncertain && "uncertain"].flatMap(
    (one) => one || [],
  );
  return (
    <span className={css.state}>
      {state === "met" ? (
        !isAtRisk && <span className={warnings.length === 0 ? "okText medium" : "medium"}>met</span>
      ) : (
        <Chip tone={state === "breached" || state === "failed" ? "error" : "plain"}>{state}</Chip>
      )}
      {warnings.map((one) => (
        <Chip key={one} tone={one === "recovering" ? "plain" : "warn"}>
          {one}
        </Chip>
      ))}
    </span>
  );
}

/** The remaining error budget as a bar and a percentage. */
export function BudgetBar({ remaining }: { readonly remaining: number }) {
  const { budgetText } = useSloFigures();
  return (
    <span className={css.budget}>
      <span aria-hidden="true">
        <i style={{ width: `${100 * Math.max(0, remaining || 0)}%` }} />
      </span>
      <b className={remaining < 0 ? "errorText" : undefined}>{budgetText(remaining)}</b>
    </span>
  );
}
