import { useMutation, useQuery } from "@tanstack/react-query";
import { useRef, useState } from "react";
import { getCalendar, setCalendar, withCalendarFile, type Calendar } from "../api/calendar";
import { Dialog } from "../app/Dialog";
import { useSession } from "../app/session";
import { Button } from "../controls/Button";
import { Input } from "../controls/fields";
import { ErrorMessage } from "../controls/states";
import { GuardedButton } from "../controls/GuardedButton";
import { plainText } from "../controls/plainText";
import { CalendarDays } from "./CalendarDays";
import css from "./detection.module.css";

const NEW_DAY = { date: "", name: "", closedFrom: "", closedUntil: "" };

/** Edits the tenant's time zone, holidays and short days. */
export default function CalendarDialog({ close }: { readonly close: () => void }) {
  const { http } = useSession();
  const stored = useQuery({
    queryKey: ["calendar", http.tenant],
    queryFn: ({ signal }) => getCalendar(http, signal),
    // The form must not start from an outdated copy.
    gcTime: 0,
  });
  return (
    <Dialog label="Calendar" close={close} isWide isFirm>
      <div className={css.calendar}>
        <h2 className="strong">Calendar</h2>
        <p className="text2">
          Baselines follow this time zone. Missing traffic opens no incident while a day is closed.
          A day without times is a holiday.
        </p>
        {stored.data ? (
          <CalendarForm first={stored.data} close={close} />
        ) : (
          <p className={stored.error ? "errorText" : "text3"}>
            {stored.error?.message ?? "Loading"}
          </p>
        )}
      </div>
    </Dialog>
  );
}

function CalendarForm({ first, close }: { readonly first: Calendar; readonly close: () => void }) {
  const { http } = useSession();
  const [calendar, change] = useState(first);
  const [warnings, setWarnings] = useState<readonly string[]>([]);
  const chooser = useRef<HTMLInputElement>(null);
  const request = useMutation({ mutationFn: (run: () => Promise<void>) => run() });
  const read = (file: File) =>
    request.mutate(async () => {
      const days = calendar.days.filter((day) => day.date !== "");
      const result = await withCalendarFile(http, { ...calendar, days }, file);
      change(result.calendar);
      setWarnings(result.warnings);
    });
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        request.mutate(() => setCalendar(http, calendar), { onSuccess: close });
      }}
    >
      {/* The response to an import replaces the whole calendar. */}
      <fieldset disabled={request.isPending}>
        <label>
          Time zone{" "}
          <Input
            list="calendar-zones"
            required
            spellCheck={false}
            value={calendar.timeZone}
            change={(value) => change({ ...calendar, timeZone: value })}
          />
        </label>
        <datalist id="calendar-zones">
          {Intl.supportedValuesOf("timeZone").map((zone) => (
            <option key={zone}>{zone}</option>
          ))}
        </datalist>
        <CalendarDays days={calendar.days} change={(days) => change({ ...calendar, days })} />
      </fieldset>
      {warnings.map((one) => (
        <p key={one} role="status" className="warnText">
          {plainText(one)}
        </p>
      ))}
      <ErrorMessage error={request.error} />
      <input
        ref={chooser}
        type="file"
        accept="text/calendar,.ics"
        hidden
        aria-label="iCalendar file"
        onChange={(event) => {
          [...(event.target.files ?? [])].forEach(read);
          event.target.value = "";
        }}
      />
      <footer>
        <GuardedButton
          needs="write"
          rpc="DetectionService/SetCalendar"
          type="submit"
          variant="primary"
          disabled={request.isPending}
        >
          Save
        </GuardedButton>
        <Button variant="ghost" onClick={close}>
          Cancel
        </Button>
        <span className="grow" />
        <GuardedButton
          needs="write"
          rpc="DetectionService/SetCalendar"
          disabled={request.isPending}
          onClick={() => change({ ...calendar, days: [...calendar.days, NEW_DAY] })}
        >
          Add a day
        </GuardedButton>
        <GuardedButton
          needs="write"
          rpc="DetectionService/SetCalendar"
          disabled={request.isPending}
          onClick={() => chooser.current?.click()}
        >
          Import an .ics file
        </GuardedButton>
      </footer>
    </form>
  );
}
