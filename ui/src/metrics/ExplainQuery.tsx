import { useIsDenied } from "../app/rights";
import { plainText } from "../controls/plainText";
import { PlanView } from "../plan/PlanView";
import { formatCount, formatDuration } from "../time/format";
import type { QueryResult } from "./joinedSets";
import css from "./metrics.module.css";

/** The time spent in each subexpression of each query, and its storage reads. */
export function ExplainQuery({ answers }: { readonly answers: readonly QueryResult[] }) {
  const isDenied = useIsDenied();
  return (
    <div className={css.explain} tabIndex={0} role="region" aria-label="Explanation">
      {answers.map(({ letter, text, set }) => {
        const { evaluation } = set.frame;
        return (
          <section key={letter}>
            <h2>
              {answers.length > 1 && `${letter} `}
              {formatDuration(evaluation.evaluationNanos)}
              <small>
                {formatCount(evaluation.seriesCount)} series selected,{" "}
                {formatCount(evaluation.sampleCount)} samples read,{" "}
                {formatCount(evaluation.peakSampleCount)} in memory at peak
              </small>
            </h2>
            <div className={css.partHead}>
              <span>Subexpression</span>
              <span className="number">Series</span>
              <span>Time</span>
              <span />
            </div>
            {evaluation.parts.map((part, index) => (
              <div key={index} className={css.part}>
                <code
                  className="cut"
                  style={{ paddingLeft: part.depth * 16 }}
                  title={part.expression}
                >
                  {plainText(part.expression)}
                </code>
                <span className="number">{formatCount(part.seriesCount)}</span>
                <span className="number">{formatDuration(part.nanos)}</span>
                <span>
                  <i
                    style={{
                      width: `${(100 * part.nanos) / Math.max(1, evaluation.evaluationNanos)}%`,
                    }}
                  />
                </span>
              </div>
            ))}
            {!isDenied("AdminService/GetQueryPlan") && <PlanView language="promql" query={text} />}
          </section>
        );
      })}
    </div>
  );
}
