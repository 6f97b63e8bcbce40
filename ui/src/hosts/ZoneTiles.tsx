import { useNavigate } from "@tanstack/react-router";
import type { CSSProperties, KeyboardEvent } from "react";
import type { SharedSearch } from "../app/search";
import { plainText } from "../controls/plainText";
import { keyOf, searchOf } from "./HostTable";
import type { HostTile } from "./hostTiles";
import css from "./hostMap.module.css";

interface ZoneTilesProps {
  /** Empty for the hosts without one. */
  readonly zone: string;
  readonly tiles: readonly HostTile[];
  /** Whether an ongoing incident started in the zone. */
  readonly isOrigin: boolean;
  readonly shared: SharedSearch;
}

/** The hosts of one zone, the unusual ones first. The zone is one tab stop, and arrow keys move in it. */
export function ZoneTiles({ zone, tiles, isOrigin, shared }: ZoneTilesProps) {
  const navigate = useNavigate();
  const name = plainText(zone) || "No zone";
  const unusual = tiles.filter(({ problem }) => problem);
  const unknownCount = tiles.filter(({ share }) => share === undefined).length;
  return (
    <div role="group" aria-label={name}>
      <h2>
        <b>{name}</b>
        <span className="text3">
          {tiles.length} {tiles.length === 1 ? "host" : "hosts"}
          {unknownCount > 0 && `, ${unknownCount} unknown`}
        </span>
        {unusual.length > 0 && <span className="errorText">{unusual.length} unusual</span>}
        {isOrigin && <b className="errorText">Cause of an incident</b>}
      </h2>
      <div className={css.tiles}>
        {[...unusual, ...tiles.filter(({ problem }) => !problem)].map(
          ({ host, share, problem, text }, index) => (
            <button
              key={keyOf(host)}
              type="button"
              className={css.tile}
              style={{ "--share": `${100 * (share ?? 0)}%` } as CSSProperties}
              data-unusual={problem !== "" || undefined}
              data-unknown={share === undefined || undefined}
              aria-label={plainText(text)}
              tabIndex={index === 0 ? 0 : -1}
              onKeyDown={moveFocus}
              onClick={() =>
                void navigate({ to: "/hosts", search: { ...shared, ...searchOf(host) } })
              }
            />
          ),
        )}
      </div>
    </div>
  );
}

function moveFocus(event: KeyboardEvent<HTMLElement>): void {
  const tiles = [
    ...(event.currentTarget.parentElement?.querySelectorAll<HTMLElement>("button") ?? []),
  ];
  const columns = tiles.filter((one) => one.offsetTop === tiles[0].offsetTop).length;
  const by = { ArrowLeft: -1, ArrowRight: 1, ArrowUp: -columns, ArrowDown: columns }[event.key];
  if (by !== undefined) {
    event.preventDefault();
    tiles[tiles.indexOf(event.currentTarget) + by]?.focus();
  }
}
