import { useCoverage } from "../app/pageStatus";
import css from "./controls.module.css";

/** The largest relative error of the percentiles of services, operations and dependencies. */
export const SERVICE_PERCENTILE_ERROR = 0.044;

/** The same for percentiles from buckets of an eighth of a doubling, as in TraceQL. */
export const BUCKET_PERCENTILE_ERROR = 2 ** (1 / 8) - 1;

/** States the largest relative error of the percentiles nearby; 0 if they are exact. */
export function Accuracy({ error }: { readonly error: number }) {
  const percent = `${(100 * error).toFixed(1)} %`;
  const ofSample = useCoverage().isEstimate
    ? ", plus the error of the sample where marked with ≈"
    : "";
  return error === 0 ? (
    <span className={css.accuracy} title="Each percentile is a stored value">
      Exact percentiles
    </span>
  ) : (
    <span
      className={css.accuracy}
      title={`Estimated from buckets, at most ${percent} off${ofSample}`}
    >
      Percentiles ±{percent}
    </span>
  );
}

interface ExactSwitchProps {
  readonly isOn: boolean;
  readonly set: (isOn: boolean) => void;
}

/** Requests exact percentiles. Whether a result has them is for `Accuracy` to state. */
export function ExactSwitch({ isOn, set }: ExactSwitchProps) {
  return (
    <label className={css.check} title="Exact percentiles read the spans twice">
      <input type="checkbox" checked={isOn} onChange={() => set(!isOn)} />
      Exact
    </label>
  );
}
