import { useQuery } from "@tanstack/react-query";
import { getRetentionStatus } from "../../api/retention";
import { useSession } from "../../app/session";
import { plainText } from "../../controls/plainText";
import { formatBytes, formatMinute } from "../../time/format";
import type { ResolvedRange } from "../../time/range";
import { Table } from "../parts";
import css from "../usage.module.css";
import { periodText } from "./ruleDraft";
import { signalText } from "./signalText";
import { REFRESH_MILLIS } from "./useRetention";

const rangeText = ({ start, end }: ResolvedRange) =>
  end === 0n ? "none" : `${formatMinute(start)} to ${formatMinute(end)}`;

/** The planner's progress, and the reasons why it cannot continue. */
export function Thinning() {
  const { http } = useSession();
  const { data, error } = useQuery({
    queryKey: ["retention", http.tenant, "status"],
    queryFn: ({ signal }) => getRetentionStatus(http, signal),
    refetchInterval: REFRESH_MILLIS,
  });
  const problems = error ? [`Could not load the status: ${error.message}`] : (data?.blockers ?? []);
  return (
    <section aria-label="Cleanup">
      <h2>Cleanup of expired data</h2>
      {data?.thinnings.length === 0 && <p>None is planned.</p>}
      {problems.map((one) => (
        <p key={one} role="status">
          <span className="warnText">{plainText(one)}</span>
        </p>
      ))}
      {data && data.thinnings.length > 0 && (
        <Table
          name="Cleanup by age"
          head={
            <>
              <th>Signal</th>
              <th>At the age of</th>
              <th className={css.words}>Done</th>
              <th className={css.words}>Due</th>
              <th>Size due</th>
            </>
          }
          rows={data.thinnings}
        >
          {({ signal, ageNanos, done, due, dueBytes }) => (
            <tr key={`${signal} ${ageNanos}`}>
              <th scope="row">{signalText(signal).name}</th>
              <td>{periodText(ageNanos)}</td>
              <td className={css.words}>{rangeText(done)}</td>
              <td className={css.words}>{rangeText(due)}</td>
              <td>{formatBytes(dueBytes)}</td>
            </tr>
          )}
        </Table>
      )}
    </section>
  );
}
