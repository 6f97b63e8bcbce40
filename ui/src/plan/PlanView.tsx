import { useQuery } from "@tanstack/react-query";
import { getQueryPlan, type PlannedLanguage, type PlanStep } from "../api/plans";
import { useSession } from "../app/session";
import { plainText } from "../controls/plainText";
import { formatCount } from "../time/format";
import css from "./plan.module.css";

interface PlanViewProps {
  readonly language: PlannedLanguage;
  readonly query: string;
}

/** Shows a query plan: the operations on the stores and the number of candidates for each. */
export function PlanView({ language, query }: PlanViewProps) {
  const { http, range, key } = useSession();
  const plan = useQuery({
    queryKey: ["plan", language, query, ...key],
    queryFn: ({ signal }) => getQueryPlan(http, language, query, range, signal),
    retry: false,
  });
  return plan.error ? (
    <p className={css.none}>The query plan could not be loaded: {plan.error.message}</p>
  ) : plan.data ? (
    <PlanSteps steps={plan.data.steps} />
  ) : null;
}

export function PlanSteps({ steps }: { readonly steps: readonly PlanStep[] }) {
  return (
    <div className={css.steps}>
      <div className={css.head}>
        <span>Plan</span>
        <span>Details</span>
        <span className="number">Candidates</span>
      </div>
      {steps.map((step, index) => (
        <div key={index} className={css.step}>
          <span style={{ paddingLeft: step.depth * 16 }}>{plainText(step.operation)}</span>
          <code className="cut" title={step.detail}>
            {plainText(step.detail)}
          </code>
          <span className="number">
            {step.units > 0 && (
              <>
                {formatCount(step.unitsCandidate)}{" "}
                <span className="text3">of {formatCount(step.units)}</span>
              </>
            )}
          </span>
        </div>
      ))}
    </div>
  );
}
