import { useMutation, useQuery } from "@tanstack/react-query";
import { useState } from "react";
import type { DocumentVersion } from "../api/documents";
import {
  assign,
  deleteTeam,
  listTeams,
  NEW_TEAM,
  OWNED_KINDS,
  saveTeam,
  type Team,
} from "../api/teams";
import { usePermissionError } from "../app/rights";
import { useSession } from "../app/session";
import { Button } from "../controls/Button";
import { OwnerSelect } from "../controls/Owner";
import { plainText } from "../controls/plainText";
import settings from "../controls/sections.module.css";
import { ErrorMessage, Failure, LoadingBar, Strip } from "../controls/states";
import { useLongList } from "../controls/useLongList";
import { Confirmation } from "./Confirmation";
import { TeamDialog } from "./TeamDialog";
import css from "./access.module.css";

/** Lists and edits the teams of a tenant, and the owners of its documents. */
export function TeamsPage() {
  const permissionError = usePermissionError("administer", "");
  return (
    <div className={settings.text}>
      <h1>Teams</h1>
      <p>
        A team sees only its own services. Its members are single sign-on groups, and the tokens
        that were created for it.
      </p>
      {permissionError ? <p>{permissionError}</p> : <Teams />}
    </div>
  );
}

function Teams() {
  const { http } = useSession();
  const { data, error, refetch } = useQuery({
    queryKey: ["teams", http.tenant],
    queryFn: ({ signal }) => listTeams(http, signal),
    staleTime: 0,
  });
  const [edited, setEdited] = useState<Team>();
  const [deleted, setDeleted] = useState<Team>();
  const [warnings, setWarnings] = useState<readonly string[]>([]);
  const finish = (change: Promise<readonly string[]>) =>
    change.then(setWarnings).then(() => refetch());
  const { rows, field, footer } = useLongList(
    data?.teams ?? [],
    "teams",
    ({ name, services, groups }) => [name, ...services, ...Object.keys(groups)],
    20,
  );
  if (!data) {
    return error ? (
      <Failure what="The teams could not be listed" query={{ error, refetch }} />
    ) : (
      <LoadingBar on />
    );
  }
  return (
    <>
      {[...warnings, ...data.warnings].map((warning) => (
        <Strip key={warning}>{warning}</Strip>
      ))}
      <p>
        <Button variant="primary" onClick={() => setEdited(NEW_TEAM)}>
          New team
        </Button>{" "}
        {field}
      </p>
      {data.teams.length > 0 && (
        <Table label="Teams" columns={["Team", "Services", "Groups", "Actions"]}>
          {rows.map((team) => (
            <tr key={team.name}>
              <th scope="row">{team.name}</th>
              <td className={css.services}>{plainText(team.services.join(", "))}</td>
              <td>
                {plainText(
                  Object.entries(team.groups)
                    .map(([group, role]) => `${group} (${role})`)
                    .join(", "),
                )}
              </td>
              <td>
                <Button onClick={() => setEdited(team)} aria-label={`Edit ${team.name}`}>
                  Edit
                </Button>{" "}
                <Button onClick={() => setDeleted(team)} aria-label={`Delete ${team.name}`}>
                  Delete
                </Button>
              </td>
            </tr>
          ))}
        </Table>
      )}
      {footer}
      <Owners teams={data.teams} documents={data.documents} changed={refetch} />
      {edited && (
        <TeamDialog
          team={edited}
          save={(team) => finish(saveTeam(http, team))}
          close={() => setEdited(undefined)}
        />
      )}
      {deleted && (
        <Confirmation
          title={`Delete ${deleted.name}?`}
          action="Delete"
          act={() => finish(deleteTeam(http, deleted))}
          close={() => setDeleted(undefined)}
        >
          Its members lose their access, and its rules and receivers stop. A new team of the same
          name gets none of its tokens, secrets or documents.
        </Confirmation>
      )}
    </>
  );
}

interface OwnersProps {
  readonly teams: readonly Team[];
  readonly documents: readonly DocumentVersion[];
  readonly changed: () => Promise<unknown>;
}

function Owners({ teams, documents, changed }: OwnersProps) {
  const { http } = useSession();
  const assignment = useMutation({
    mutationFn: ([document, team]: [DocumentVersion, string]) => assign(http, document, team),
    onSuccess: () => changed(),
  });
  // A document whose team is missing has no effect, so it comes first.
  const { rows, field, footer } = useLongList(
    documents.toSorted((a, b) => Number(b.problem !== "") - Number(a.problem !== "")),
    "documents",
    ({ key, title, team }) => [title, key.name, OWNED_KINDS.get(key.kind), team || "no team"],
    20,
  );
  const owners = ["", ...teams.map(({ name }) => name)];
  return (
    documents.some(({ team }) => team !== "" || teams.length > 0) && (
      <>
        <h2>Owners of documents</h2>
        <p>The rules and SLOs of a team read only its services.</p>
        <ErrorMessage error={assignment.error} />
        {field && <p>{field}</p>}
        <Table label="Owners of documents" columns={["Document", "Kind", "Owner"]}>
          {rows.map((document) => {
            const title = plainText(document.title || document.key.name);
            return (
              <tr key={`${document.key.kind}/${document.key.name}`}>
                <th scope="row">{title}</th>
                <td>{OWNED_KINDS.get(document.key.kind)}</td>
                <td>
                  <OwnerSelect
                    label={`Owner of ${title}`}
                    owners={owners}
                    value={document.team}
                    change={(team) => assignment.mutate([document, team])}
                  />
                </td>
              </tr>
            );
          })}
        </Table>
        {footer}
      </>
    )
  );
}

interface TableProps {
  readonly label: string;
  readonly columns: readonly string[];
  readonly children: React.ReactNode;
}

function Table({ label, columns, children }: TableProps) {
  return (
    <div className={css.tokens} tabIndex={0} role="region" aria-label={label}>
      <table className={settings.table}>
        <thead>
          <tr>
            {columns.map((column) => (
              <th key={column}>{column}</th>
            ))}
          </tr>
        </thead>
        <tbody>{children}</tbody>
      </table>
    </div>
  );
}
