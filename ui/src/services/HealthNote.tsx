import type { Health } from "../api/states";
import { Strip } from "../controls/states";
import { evidenceText, healthText, isAbnormal, toneOf } from "./health";
import { HealthDot } from "./HealthDot";
import type { HealthResult } from "./useHealth";
import css from "./services.module.css";

/** The state of a service, operation or dependency, for the header of its page. */
export function HealthNote({ health }: { readonly health: Health | undefined }) {
  return (
    health && (
      <span
        className={`${css.note} ${toneOf(health)}`}
        data-state={health.state}
        title={evidenceText(health)}
      >
        <HealthDot health={health} />
        <span className="cut">{(isAbnormal(health) ? healthText : evidenceText)(health)}</span>
      </span>
    )
  );
}

/** Without this notice, a page would look healthy if its states were missing. */
export function HealthErrorStrip({ results }: { readonly results: readonly HealthResult[] }) {
  const problem = results.find((one) => one.error)?.error?.message;
  return problem && <Strip>The current states may be wrong: {problem}</Strip>;
}
