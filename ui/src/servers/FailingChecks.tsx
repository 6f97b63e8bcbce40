import { plainText } from "../controls/plainText";
import { Strip } from "../controls/states";
import { useLiveStatus } from "../home/StatusLights";

/** Background checks that keep failing. They notify like rules, but have no row among them. */
export function FailingChecks() {
  const problems = useLiveStatus().data?.problems ?? [];
  return problems
    .filter(({ alert }) => alert === "HeliographCheckFailing")
    .map(({ server, message }) => (
      <Strip key={server}>{plainText(`Server ${server}: ${message}.`)}</Strip>
    ));
}
