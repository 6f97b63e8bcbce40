import type { TenantCalendarJson } from "./generated/heliograph/v1/calendar_pb";
import type { HttpClient } from "./http";

export type { CalendarDay } from "./generated/readers/calendar";
import { readTenantCalendar, type TenantCalendar } from "./generated/readers/calendar";

/** The time zone, holidays and short days of anomaly detection. */
export type Calendar = Omit<TenantCalendar, "start">;

const FILE_BYTES_MAX = 2 << 20;

export async function getCalendar(http: HttpClient, signal?: AbortSignal): Promise<Calendar> {
  const json = await http.call("DetectionService/GetCalendar", {}, signal);
  return readCalendar(json.calendar);
}

export async function setCalendar(http: HttpClient, calendar: Calendar): Promise<void> {
  await http.call("DetectionService/SetCalendar", { ...calendar });
}

/** Adds the days of an iCalendar file to a calendar, without storing the result. */
export async function withCalendarFile(
  http: HttpClient,
  { timeZone, days }: Calendar,
  file: File,
): Promise<{ readonly calendar: Calendar; readonly warnings: readonly string[] }> {
  if (file.size === 0 || file.size > FILE_BYTES_MAX) {
    throw new Error(`${file.name} is empty or larger than 2 MiB.`);
  }
  const bytes = new Uint8Array(await file.arrayBuffer());
  const json = await http.call("DetectionService/SetCalendar", {
    // Without a zone, the server takes the file's.
    timeZone: timeZone === "UTC" ? "" : timeZone,
    days,
    icalendar: btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join("")),
    validateOnly: true,
  });
  return { calendar: readCalendar(json.calendar), warnings: json.warnings ?? [] };
}

function readCalendar(json: TenantCalendarJson | undefined): Calendar {
  const { timeZone, days } = readTenantCalendar(json);
  return { timeZone: timeZone || "UTC", days };
}
