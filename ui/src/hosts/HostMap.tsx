import { Link } from "@tanstack/react-router";
import type { Host } from "../api/hosts";
import type { SharedSearch } from "../app/search";
import { Segments } from "../controls/fields";
import { plainText } from "../controls/plainText";
import { useFirst } from "../controls/ShowMore";
import { grouped } from "../rows/grouped";
import { useOpenIncidents } from "../services/useOpenIncidents";
import { formatCount } from "../time/format";
import { keyOf, searchOf } from "./HostTable";
import { MAP_COLUMNS, tilesOf } from "./hostTiles";
import { sortKeyOf } from "./measures";
import { ZoneTiles } from "./ZoneTiles";
import css from "./hostMap.module.css";

const UNUSUAL_SHOWN = 6;

interface HostMapProps {
  readonly hosts: readonly Host[];
  readonly totalCount: number;
  readonly shared: SharedSearch;
  /** The list's order, which also selects the measure of the colours. */
  readonly sorting: { readonly key: string; readonly choose: (key: string) => void };
}

/** Many hosts as tiles, by zone. The unusual ones are also listed by name. */
export function HostMap({ hosts, totalCount, shared, sorting }: HostMapProps) {
  const incidents = useOpenIncidents().data?.incidents ?? [];
  const originsOf = (...kinds: string[]) =>
    incidents.flatMap(({ state, origin }) =>
      state === "ongoing" && origin?.name && kinds.includes(origin.kind) ? origin.name : [],
    );
  const column =
    MAP_COLUMNS.find(({ measures }) => measures.includes(sorting.key)) ?? MAP_COLUMNS[0];
  const tiles = tilesOf(hosts, column, originsOf("node", "host"));
  const [unusual, more] = useFirst(
    tiles.filter(({ problem }) => problem),
    UNUSUAL_SHOWN,
  );
  const zones = [...grouped(tiles, ({ host }) => host.zone)].sort(
    ([a], [b]) => Number(!a) - Number(!b) || a.localeCompare(b),
  );
  return (
    <section className={css.map} aria-label="Host map">
      <header>
        <Segments
          label="Colour by"
          options={MAP_COLUMNS.map((one) => [sortKeyOf(one, false), one.title] as const)}
          value={sortKeyOf(column, false)}
          change={sorting.choose}
        />
        <span>
          <i className={css.scale} /> Low to high
        </span>
        <span>
          <i className={css.tile} data-unusual /> Unusual
        </span>
        <span>
          <i className={css.tile} data-unknown /> Unknown
        </span>
        {hosts.length < totalCount && (
          <b className="warnText">
            Only the first {formatCount(hosts.length)} of {formatCount(totalCount)} hosts are shown.
            Filter to see the others.
          </b>
        )}
      </header>
      <div className={css.zones}>
        {zones.map(([zone, own]) => (
          <ZoneTiles
            key={zone}
            zone={zone}
            tiles={own}
            isOrigin={originsOf("zone").includes(zone)}
            shared={shared}
          />
        ))}
      </div>
      {unusual.length > 0 && (
        <div className={css.unusual} role="group" aria-label="Unusual hosts">
          {unusual.map(({ host, problem }) => (
            <Link key={keyOf(host)} to="/hosts" search={{ ...shared, ...searchOf(host) }}>
              <b className="errorText medium">{plainText(host.name)}</b> {problem}
            </Link>
          ))}
          {more}
        </div>
      )}
    </section>
  );
}
