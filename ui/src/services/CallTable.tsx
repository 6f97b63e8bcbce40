import { Link } from "@tanstack/react-router";
import type { SharedSearch } from "../app/search";
import { plainText } from "../controls/plainText";
import { useFigures } from "../controls/useFigures";
import { nodeLink } from "./callQuery";
import { byUrgency, type ServiceGraph } from "./graph";
import { useFirst } from "../controls/ShowMore";
import css from "./services.module.css";

const ROWS = 300;

/** The service map as a table. */
export function CallTable({
  graph,
  seconds,
  shared,
}: {
  readonly graph: ServiceGraph;
  readonly seconds: number;
  readonly shared: SharedSearch;
}) {
  const { formatRate, formatPercent, formatPercentile } = useFigures();
  const [edges, more] = useFirst(graph.edges.toSorted(byUrgency), ROWS);
  const name = (id: string) => {
    const node = graph.nodes.get(id);
    return node && <Link {...nodeLink(node, shared)}>{plainText(node.name) || "(no name)"}</Link>;
  };
  return (
    <div className={css.callTable} tabIndex={0} role="region" aria-label="Calls">
      <table>
        <thead>
          <tr>
            <th scope="col">From</th>
            <th scope="col">To</th>
            <th scope="col">Rate</th>
            <th scope="col">Errors</th>
            <th scope="col">p99 (client side)</th>
          </tr>
        </thead>
        <tbody>
          {edges.map((edge) => (
            <tr key={`${edge.from} ${edge.to}`}>
              <td>{name(edge.from)}</td>
              <td>{name(edge.to)}</td>
              <td>{formatRate(edge.count, seconds)}</td>
              <td className={edge.isFailing ? "errorText" : "text3"}>
                {formatPercent(edge.errors, edge.count)}
              </td>
              <td>{formatPercentile(edge.p99)}</td>
            </tr>
          ))}
        </tbody>
      </table>
      {more}
    </div>
  );
}
