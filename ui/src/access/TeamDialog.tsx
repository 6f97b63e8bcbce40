import { useMutation } from "@tanstack/react-query";
import { useState, type FormEvent } from "react";
import type { Team } from "../api/teams";
import { Dialog } from "../app/Dialog";
import { Button } from "../controls/Button";
import { Input } from "../controls/fields";
import { ErrorMessage } from "../controls/states";
import controls from "../controls/controls.module.css";
import css from "./access.module.css";

const ROLES = ["viewer", "editor", "administrator"];
const LISTS = [
  ["services", "Services, one per line; * matches any text, and shop/* a namespace"],
  ["pods", "Pods whose metrics the team sees, as NAMESPACE/POD"],
  ["hosts", "Hosts whose metrics the team sees"],
] as const;

interface TeamDialogProps {
  readonly team: Team;
  readonly save: (team: Team) => Promise<unknown>;
  readonly close: () => void;
}

/** Creates or edits a team. Names are one per line, because they can contain commas and spaces. */
export function TeamDialog({ team, save, close }: TeamDialogProps) {
  const [name, setName] = useState(team.name);
  const saving = useMutation({ mutationFn: save, onSuccess: close });
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault();
    const form = new FormData(event.currentTarget);
    const lines = (field: string) =>
      (form.get(field) as string)
        .split("\n")
        .map((line) => line.trim())
        .filter((line) => line !== "");
    const groups = Object.fromEntries(
      ROLES.flatMap((role) => lines(role).map((group) => [group, role])),
    );
    const [services, pods, hosts] = LISTS.map(([list]) => lines(list));
    saving.mutate({ ...team, name, services, pods, hosts, groups });
  };
  const title = team.version === 0 ? "New team" : `Team ${team.name}`;
  return (
    <Dialog label={title} close={close}>
      <form className={css.card} onSubmit={submit}>
        <h2>{title}</h2>
        {team.version === 0 && (
          <label>
            Name
            <Input
              value={name}
              required
              placeholder="Lowercase letters, digits and hyphens"
              change={setName}
            />
          </label>
        )}
        {LISTS.map(([list, label]) => (
          <label key={list}>
            {label}
            <textarea
              className={`${controls.input} ${css.lines}`}
              name={list}
              rows={list === "services" ? 4 : 2}
              defaultValue={team[list]?.join("\n")}
            />
          </label>
        ))}
        {ROLES.map((role) => (
          <label key={role}>
            Single sign-on groups of {role}s
            <textarea
              className={`${controls.input} ${css.lines}`}
              name={role}
              rows={2}
              defaultValue={Object.keys(team.groups)
                .filter((group) => team.groups[group] === role)
                .join("\n")}
            />
          </label>
        ))}
        <ErrorMessage error={saving.error} />
        <div className={css.row}>
          <Button onClick={close}>Cancel</Button>
          <Button variant="primary" type="submit" disabled={saving.isPending}>
            Save
          </Button>
        </div>
      </form>
    </Dialog>
  );
}
