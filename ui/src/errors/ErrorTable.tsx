import { Link } from "@tanstack/react-router";
import { useRef } from "react";
import type { ErrorGroup } from "../api/errorGroups";
import { useKeys } from "../app/keys";
import type { SharedSearch } from "../app/search";
import { useRowKeys } from "../app/useRowKeys";
import { AtLeast } from "../controls/partial";
import { plainText } from "../controls/plainText";
import { ServiceSquare } from "../controls/text";
import { Spark } from "../traces/Spark";
import { Age, COUNTING_NOTE, totalText, StatusChips, trendOf, typeText } from "./groupParts";
import css from "./errors.module.css";

const SERVICES_SHOWN = 2;

interface ErrorTableProps {
  readonly groups: readonly ErrorGroup[];
  readonly selected: readonly ErrorGroup[];
  readonly toggle: (group: ErrorGroup) => void;
  readonly shared: SharedSearch;
}

/** Error groups. j and k move the focus between their links, and x selects the focused one. */
export function ErrorTable({ groups, selected, toggle, shared }: ErrorTableProps) {
  const body = useRef<HTMLTableSectionElement>(null);
  useRowKeys();
  useKeys({ x: () => body.current?.querySelector<HTMLElement>("tr:focus-within input")?.click() });
  return (
    <table className={`${css.table} ${css.groups}`} aria-label="Error groups">
      <thead>
        <tr>
          <th scope="col">Error</th>
          <th scope="col">Services</th>
          <th scope="col">Trend</th>
          <th scope="col" title={COUNTING_NOTE}>
            Count
          </th>
          <th scope="col">First seen</th>
          <th scope="col">Last seen</th>
        </tr>
      </thead>
      <tbody ref={body}>
        {groups.map((group) => (
          <tr key={group.id} data-group={group.id}>
            <th scope="row">
              <label className={css.select}>
                <input
                  type="checkbox"
                  aria-label={`Select ${typeText(group)} ${group.id}`}
                  checked={selected.some((one) => one.id === group.id)}
                  onChange={() => toggle(group)}
                />
              </label>
              <Link to="/errors/$id" params={{ id: group.id }} search={shared} data-row>
                <span className={css.title}>
                  <b className="cut">{typeText(group)}</b>
                  <StatusChips group={group} />
                  <span className="cut mono text3">{plainText(group.frames[0] ?? "")}</span>
                </span>
                {plainText(group.message)}
              </Link>
            </th>
            <td>
              <Services group={group} shared={shared} />
            </td>
            <td>
              <Spark values={trendOf(group)} width={110} />
            </td>
            <td className="strong">
              <AtLeast />
              {totalText(group)}
            </td>
            <td>
              <Age time={group.firstSeen} />
            </td>
            <td>
              <Age time={group.lastSeen} />
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function Services({
  group,
  shared,
}: {
  readonly group: ErrorGroup;
  readonly shared: SharedSearch;
}) {
  const names = [...new Set(group.versions.map((one) => one.service))];
  return (
    <span className={css.title}>
      {names.slice(0, SERVICES_SHOWN).map((service) => (
        <Link
          key={service}
          to="/errors"
          search={{ ...shared, service }}
          className="cut"
          title="Show only this service"
        >
          <ServiceSquare service={service} /> {plainText(service)}
        </Link>
      ))}
      {names.length > SERVICES_SHOWN &&
        `+${names.length - SERVICES_SHOWN}${group.omittedVersionCount > 0 ? " or more" : ""}`}
    </span>
  );
}
