import { useZone } from "../app/useZone";
import { Select } from "../controls/fields";
import { chooseZone } from "../time/zone";
import css from "./range.module.css";

const BROWSER_ZONE = Intl.DateTimeFormat().resolvedOptions().timeZone;

/** City first, so that typing a city's name in the list finds it. */
const ZONES = Intl.supportedValuesOf("timeZone")
  .filter((name) => /^(?!Etc).*\//.test(name))
  .map((name) => ({ name, label: name.replace(/^(.*)\/(.*)$/, "$2 ($1)").replaceAll("_", " ") }))
  .sort((a, b) => a.label.localeCompare(b.label));

/** Chooses the time zone of all pages. */
export function ZoneSelect() {
  return (
    <label className={css.zone}>
      Time zone
      <Select
        options={[
          "UTC",
          ["local", `Browser (${BROWSER_ZONE})`],
          ...ZONES.map(({ name, label }) => [name, label] as const),
        ]}
        value={useZone()}
        change={chooseZone}
      />
    </label>
  );
}
