import { X } from "lucide-react";
import type { CalendarDay } from "../api/calendar";
import { Button } from "../controls/Button";
import { Input } from "../controls/fields";

const COLUMNS = [
  { field: "date", title: "Date", type: "date" },
  { field: "name", title: "Name", type: "text" },
  { field: "closedFrom", title: "Closed from", type: "time" },
  { field: "closedUntil", title: "Closed until", type: "time" },
] as const;

interface CalendarDaysProps {
  readonly days: readonly CalendarDay[];
  readonly change: (days: readonly CalendarDay[]) => void;
}

/** The editable list of holidays and short days. */
export function CalendarDays({ days, change }: CalendarDaysProps) {
  if (days.length === 0) {
    return <p className="text3">No holidays or short days</p>;
  }
  return (
    <table aria-label="Holidays and short days">
      <thead>
        <tr>
          {COLUMNS.map(({ title }) => (
            <th key={title}>{title}</th>
          ))}
          <th>Remove</th>
        </tr>
      </thead>
      <tbody>
        {days.map((day, index) => (
          <tr key={index}>
            {COLUMNS.map(({ field, title, type }) => (
              <td key={field}>
                <Input
                  type={type}
                  aria-label={`${title} of day ${index + 1}`}
                  required={field === "date"}
                  maxLength={100}
                  value={day[field]}
                  onChange={({ target }) =>
                    change(
                      days.map((one, at) =>
                        at === index ? { ...day, [field]: target.value } : one,
                      ),
                    )
                  }
                />
              </td>
            ))}
            <td>
              <Button
                variant="ghost"
                icon
                aria-label={`Remove day ${index + 1}`}
                onClick={() => change(days.filter((_, at) => at !== index))}
              >
                <X size={13} aria-hidden="true" />
              </Button>
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
