import { DATA_ALERTS } from "../api/statusWarning";
import { plainText } from "../controls/plainText";
import { Strip } from "../controls/states";
import { useLiveStatus } from "../home/StatusLights";

/** Failing checks and threats to stored data. They notify like rules, but have no row among them. */
export function ServerAlerts() {
  const problems = useLiveStatus().data?.problems ?? [];
  return problems
    .filter(({ alert }) => alert === "HeliographCheckFailing" || DATA_ALERTS.has(alert))
    .map(({ alert, server, message }) => (
      <Strip key={`${alert} ${server}`}>{plainText(`Server ${server}: ${message}.`)}</Strip>
    ));
}
