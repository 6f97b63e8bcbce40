import { useMemo, useState } from "react";
import { Figure } from "../../controls/Figure";
import { plainText } from "../../controls/plainText";
import { formatQuantity } from "../../series/quantity";
import type { SeriesSet } from "../../series/seriesSet";
import { ServiceMap } from "../../services/ServiceMap";
import { edgesOf, EDGES_MAX, graphOfEdges, NARROW } from "./edges";
import css from "../dashboards.module.css";

/** Series as the edges of a graph. Below it are the last values: the greatest, or those at the node that is chosen. */
export default function NodeGraph({
  set,
  unit,
}: {
  readonly set: SeriesSet;
  readonly unit: string;
}) {
  const edges = useMemo(() => edgesOf(set.frame.labels, set.last), [set]);
  const graph = useMemo(() => graphOfEdges(edges.slice(0, EDGES_MAX)), [edges]);
  const [focus, setFocus] = useState<string>();
  if (edges.length === 0) {
    return (
      <p className={css.none}>No series has the labels source and target, or client and server</p>
    );
  }
  const listed = edges
    .filter((one) => focus === undefined || one.from === focus || one.to === focus)
    .slice(0, 12);
  return (
    <>
      <ServiceMap
        graph={graph}
        variant={NARROW}
        seconds={1}
        focus={focus}
        chosen={undefined}
        open={({ id }) => setFocus(id === focus ? undefined : id)}
      />
      <p className={css.legend} aria-live="polite">
        {edges.length > EDGES_MAX && (
          <span className="warnText">{edges.length - EDGES_MAX} smaller edges are not drawn</span>
        )}
        {listed.map(({ from, to, value }, index) => (
          <span key={index}>
            {plainText(from)} → {plainText(to)}{" "}
            <b className="medium">
              <Figure value={value} format={(one) => formatQuantity(one, unit)} isCount={false} />
            </b>
          </span>
        ))}
      </p>
    </>
  );
}
