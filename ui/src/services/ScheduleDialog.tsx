import { useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { useState } from "react";
import {
  deleteSchedule,
  getSchedule,
  newSchedule,
  saveSchedule,
  type JobSchedule,
  type SavedSchedule,
} from "../api/jobs";
import { Dialog } from "../app/Dialog";
import { useSession } from "../app/session";
import { useOwner } from "../app/useOwner";
import { Button } from "../controls/Button";
import { Input } from "../controls/fields";
import { OwnerField } from "../controls/Owner";
import { plainText } from "../controls/plainText";
import { ErrorMessage } from "../controls/states";
import css from "./jobs.module.css";

interface ScheduleDialogProps {
  readonly service: string;
  readonly operation: string;
  /** That of the document; empty for a new schedule. */
  readonly name: string;
  readonly close: () => void;
}

/** States, changes or removes the schedule of a job. */
export default function ScheduleDialog({ service, operation, name, close }: ScheduleDialogProps) {
  const { http } = useSession();
  const { timeZone } = new Intl.DateTimeFormat().resolvedOptions();
  const stored = useQuery({
    queryKey: ["schedule", http.tenant, service, operation, name],
    queryFn: ({ signal }) =>
      name
        ? getSchedule(http, name, signal)
        : newSchedule({ service, operation, timeZone, environment: http.environment }),
    // The form must not start from an outdated copy.
    gcTime: 0,
  });
  return (
    <Dialog label="Schedule" close={close} isFirm>
      <div className={css.dialog}>
        <h2 className="strong cut">Schedule of {plainText(operation)}</h2>
        <ErrorMessage error={stored.error} />
        {stored.data && <ScheduleForm first={stored.data} close={close} />}
      </div>
    </Dialog>
  );
}

function ScheduleForm({
  first,
  close,
}: {
  readonly first: SavedSchedule;
  readonly close: () => void;
}) {
  const { http } = useSession();
  const queries = useQueryClient();
  const [draft, setDraft] = useState(first);
  const { schedule } = draft;
  const change = (fields: Partial<JobSchedule>) =>
    setDraft({ ...draft, schedule: { ...schedule, ...fields } });
  const owner = useOwner("write", {
    services: [schedule.service],
    stored: draft.name ? schedule.team : undefined,
  });
  const request = useMutation({
    mutationFn: (send: typeof saveSchedule) =>
      send(http, { ...draft, schedule: { ...schedule, team: owner.team } }),
    onSuccess: () => {
      close();
      return queries.invalidateQueries({ queryKey: ["health"] });
    },
  });
  const isDisabled = request.isPending || owner.error !== undefined;
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        request.mutate(saveSchedule);
      }}
    >
      <label>
        Cron expression
        <Input
          required
          spellCheck={false}
          placeholder="30 17 * * MON-FRI"
          value={schedule.cron}
          change={(cron) => change({ cron })}
        />
      </label>
      <label>
        Time zone
        <Input
          list="schedule-zones"
          placeholder="UTC"
          spellCheck={false}
          value={schedule.timeZone}
          change={(timeZone) => change({ timeZone })}
        />
      </label>
      <datalist id="schedule-zones">
        {Intl.supportedValuesOf("timeZone").map((zone) => (
          <option key={zone}>{zone}</option>
        ))}
      </datalist>
      <label>
        Environment
        <Input
          placeholder="Any production environment"
          value={schedule.environment}
          change={(environment) => change({ environment })}
        />
      </label>
      <label>
        Minutes until overdue
        <Input
          type="number"
          min={1}
          placeholder="From the interval and the usual duration"
          value={schedule.graceMinutes || ""}
          change={(text) => change({ graceMinutes: Number(text) })}
        />
      </label>
      <label>
        Also due on holidays
        <input
          type="checkbox"
          checked={schedule.runsDuringClosures}
          onChange={(event) => change({ runsDuringClosures: event.target.checked })}
        />
      </label>
      <OwnerField owner={owner} />
      <ErrorMessage error={request.error} />
      <footer>
        <Button type="submit" variant="primary" disabled={isDisabled}>
          Save
        </Button>
        <Button variant="ghost" onClick={close}>
          Cancel
        </Button>
        <span className="grow" />
        {draft.name && (
          <Button disabled={isDisabled} onClick={() => request.mutate(deleteSchedule)}>
            Remove
          </Button>
        )}
      </footer>
    </form>
  );
}
