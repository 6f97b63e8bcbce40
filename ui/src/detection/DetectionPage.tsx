import { useQuery } from "@tanstack/react-query";
import { Link, useSearch } from "@tanstack/react-router";
import {
  getDetectionHealth,
  type DetectionHealth,
  type ModelScore,
  type ServiceHealth,
} from "../api/detectionHealth";
import { ApiError } from "../api/http";
import { keepShared, type SharedSearch } from "../app/search";
import { useSession } from "../app/session";
import { plainText } from "../controls/plainText";
import { Failure, LoadingBar, Message, Strip } from "../controls/states";
import { StatusBar } from "../controls/StatusBar";
import { ServiceSquare } from "../controls/text";
import { formatQuantity } from "../series/quantity";
import { formatCount, formatWall } from "../time/format";
import { driftText, limitText, smallestText } from "./healthText";
import css from "./detection.module.css";

const REFRESH_MILLIS = 30_000;
const KEYS = [
  { keys: ["g", "a"], does: "alerts" },
  { keys: ["?"], does: "all" },
];

/** What the detection has learned of each service, what it can find there, and how often it was right. */
export function DetectionPage() {
  const shared = keepShared(useSearch({ strict: false }) as SharedSearch);
  const { http } = useSession();
  const result = useQuery({
    queryKey: ["detection", http.tenant],
    queryFn: ({ signal }) => getDetectionHealth(http, signal),
    refetchInterval: REFRESH_MILLIS,
  });
  const health = result.data;
  if (!health) {
    return result.error instanceof ApiError && result.error.isNotFound ? (
      <Message title="This server detects nothing by itself">
        <p>Its rules work all the same.</p>
      </Message>
    ) : result.error ? (
      <Failure
        what="The state of the detection is unknown"
        error={result.error}
        retry={() => void result.refetch()}
      />
    ) : (
      <LoadingBar on />
    );
  }
  return (
    <>
      <header className={css.head}>
        <h1>Detection</h1>
        <span className="text3">what is learned, and what can be found</span>
      </header>
      {health.stopped !== "" && <Strip>Nothing is learned now: {plainText(health.stopped)}</Strip>}
      {health.warnings.map((one) => (
        <Strip key={one}>{plainText(one)}</Strip>
      ))}
      {health.services.length === 0 ? (
        <Message title="Nothing is learned yet">
          <p>
            Ten minutes after the first spans, charts have marks. After a day of them there are
            incidents.
          </p>
        </Message>
      ) : (
        <div className={css.page} tabIndex={0} role="region" aria-label="Services">
          {health.trial && <Trial trial={health.trial} />}
          <table>
            <thead>
              <tr>
                <th>Service</th>
                <th>Calls</th>
                <th>Operations</th>
                <th>Learned since</th>
                <th>The smallest change that is found</th>
                <th>Signs needed</th>
                <th>Incidents in 4 weeks</th>
                <th>Right</th>
                <th>Noise</th>
                <th>Is it as it was?</th>
              </tr>
            </thead>
            <tbody>
              {health.services.map((one) => (
                <ServiceRow key={one.service} health={one} shared={shared} />
              ))}
            </tbody>
          </table>
        </div>
      )}
      <StatusBar keys={KEYS}>
        {health.scored > 0n && <span>Looked at up to {formatWall(health.scored)}</span>}
        {health.operationsLeftOut > 0 && (
          <span className="warnText">
            No room for {formatCount(health.operationsLeftOut)} operations, those with the fewest
            calls
          </span>
        )}
      </StatusBar>
    </>
  );
}

function ServiceRow({
  health,
  shared,
}: {
  readonly health: ServiceHealth;
  readonly shared: SharedSearch;
}) {
  return (
    <tr>
      <th>
        <Link to="/services/$service" params={{ service: health.service }} search={shared}>
          <ServiceSquare service={health.service} /> {plainText(health.service)}
        </Link>
      </th>
      <td>{formatQuantity(health.callsPerSecond, "1/s")}</td>
      <td>{formatCount(health.operationCount)}</td>
      <td>{health.learnedSince > 0n ? formatWall(health.learnedSince).slice(0, 16) : "not yet"}</td>
      <td className={css.words}>{smallestText(health)}</td>
      <td className={css.words} title={plainText(health.limitReason)}>
        {limitText(health)}
        {health.limitReason !== "" && <small>{plainText(health.limitReason)}</small>}
      </td>
      <td>{formatCount(health.incidentCount)}</td>
      <td className={health.confirmedCount > 0 ? undefined : "text3"}>
        {formatCount(health.confirmedCount)}
      </td>
      <td className={health.noiseCount > 0 ? "warnText" : "text3"}>
        {formatCount(health.noiseCount)}
      </td>
      <td className={css.words}>{plainText(driftText(health))}</td>
    </tr>
  );
}

/** How a newer model does beside the present one. */
function Trial({ trial }: { readonly trial: NonNullable<DetectionHealth["trial"]> }) {
  const { name, isSplit, start, present, candidate, serviceWeeksNeeded } = trial;
  const line = (title: string, score: ModelScore) => (
    <tr>
      <th>{title}</th>
      <td>{formatCount(score.incidentCount)}</td>
      <td>{formatCount(score.confirmedCount)}</td>
      <td>{formatCount(score.noiseCount)}</td>
      <td>{score.serviceWeeks.toFixed(1)}</td>
    </tr>
  );
  return (
    <section className={css.trial} aria-label="Model on trial">
      <p>
        <b>{plainText(name)}</b> is on trial since {formatWall(start).slice(0, 16)}.{" "}
        {isSplit ? "It has half of the services." : "It tells nobody."} A verdict needs{" "}
        {Math.ceil(serviceWeeksNeeded)} weeks of services.
      </p>
      <table>
        <thead>
          <tr>
            <th>Model</th>
            <th>Incidents</th>
            <th>Right</th>
            <th>Noise</th>
            <th>Weeks of services</th>
          </tr>
        </thead>
        <tbody>
          {line("present", present)}
          {line("on trial", candidate)}
        </tbody>
      </table>
    </section>
  );
}
