import { plainText } from "../controls/plainText";
import { BAND_TITLE_PIXELS } from "./bandLayout";
import type { MapBand, MapEdge } from "./graph";
import type { Layout } from "./layout";
import { CONDENSED } from "./mapVariant";
import css from "./map.module.css";

interface BandTitlesProps {
  readonly bands: readonly MapBand[];
  readonly layout: Layout<MapEdge>;
  readonly collapse: (group: string) => void;
}

/** The headings of a condensed map. That of an expanded group collapses it. */
export function BandTitles({ bands, layout, collapse }: BandTitlesProps) {
  return bands.map(({ title, ids, isExpanded }) => {
    const firstRow = Math.min(...ids.map((id) => layout.nodes.get(id)?.y ?? 0));
    return (
      <h2
        key={ids[0]}
        className={css.band}
        style={{ top: firstRow - CONDENSED.spacing.row / 2 - BAND_TITLE_PIXELS }}
      >
        {isExpanded ? (
          <button type="button" aria-expanded data-group={title} onClick={() => collapse(title)}>
            {plainText(title)} <span className="accentText">Collapse</span>
          </button>
        ) : (
          <span>{plainText(title)}</span>
        )}
      </h2>
    );
  });
}
