import { Link } from "@tanstack/react-router";
import type { ErrorExample, ErrorGroup } from "../api/errorGroups";
import type { SharedSearch } from "../app/search";
import { AtLeast } from "../controls/partial";
import { plainText } from "../controls/plainText";
import { ServiceSquare } from "../controls/text";
import { deployLink } from "../services/deployLink";
import { formatCount, formatWall } from "../time/format";
import { rangeAround } from "../time/range";
import { Age, countText } from "./groupParts";
import css from "./errors.module.css";

interface VersionTableProps {
  readonly group: ErrorGroup;
  readonly shared: SharedSearch;
}

export function VersionTable({ group, shared }: VersionTableProps) {
  return (
    <table className={css.table} aria-label="Versions">
      <thead>
        <tr>
          <th scope="col">Service</th>
          <th scope="col">Version</th>
          <th scope="col">{group.weightedCount > 0 ? "Stored" : "Count"}</th>
          <th scope="col">First seen</th>
          <th scope="col">Last seen</th>
        </tr>
      </thead>
      <tbody>
        {group.versions.map(({ service, version, count, firstSeen, lastSeen }) => (
          <tr key={JSON.stringify([service, version])}>
            <td>
              <Link to="/services/$service" params={{ service }} search={shared}>
                <ServiceSquare service={service} /> {plainText(service)}
              </Link>
            </td>
            <td>
              {version === "" ? (
                "none"
              ) : (
                <Link
                  {...deployLink({ service, version, time: firstSeen }, shared)}
                  className="accentText"
                >
                  {plainText(version)}
                </Link>
              )}
            </td>
            <td>
              <AtLeast />
              {countText(group, count)}
            </td>
            <td>
              <Age time={firstSeen} />
            </td>
            <td>
              <Age time={lastSeen} />
            </td>
          </tr>
        ))}
      </tbody>
      {group.omittedVersionCount > 0 && (
        <tfoot>
          <tr>
            <td colSpan={5} className="text3">
              Not shown: {formatCount(group.omittedVersionCount)} more, which were last seen earlier
            </td>
          </tr>
        </tfoot>
      )}
    </table>
  );
}

interface ExampleTableProps {
  readonly examples: readonly ErrorExample[];
  readonly shared: SharedSearch;
}

export function ExampleTable({ examples, shared }: ExampleTableProps) {
  return (
    <table className={css.table} aria-label="Examples">
      <thead>
        <tr>
          <th scope="col">Time</th>
          <th scope="col">Service</th>
          <th scope="col">Recorded in</th>
          <th scope="col">Trace</th>
        </tr>
      </thead>
      <tbody>
        {examples.map((one, index) => (
          <tr key={index}>
            <td>{formatWall(one.time)}</td>
            <td>
              {plainText(one.service)} {plainText(one.version)}
            </td>
            <td>{!one.inSpan ? "log" : one.inLog ? "span and log" : "span"}</td>
            <td>
              <ExampleLink example={one} shared={shared} />
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function ExampleLink({
  example,
  shared,
}: {
  readonly example: ErrorExample;
  readonly shared: SharedSearch;
}) {
  const { traceId, spanId, service, time } = example;
  return traceId === "" ? (
    <Link
      to="/logs"
      search={{
        ...shared,
        ...rangeAround(time, time, { start: time, end: time }),
        q: `service:${JSON.stringify(service)}`,
      }}
      className="accentText"
    >
      Show logs
    </Link>
  ) : (
    <Link
      to="/trace/$traceId"
      params={{ traceId }}
      search={{ ...shared, span: spanId || undefined }}
      className="mono accentText"
    >
      {traceId.slice(-12)}
    </Link>
  );
}
