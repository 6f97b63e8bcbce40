import { Link, useNavigate } from "@tanstack/react-router";
import type { Incident } from "../api/incidents";
import { keepShared, type MapSearch } from "../app/search";
import { Segments } from "../controls/fields";
import { plainText } from "../controls/plainText";
import { nodeLink } from "./callQuery";
import type { ServiceGraph } from "./graph";
import css from "./services.module.css";

interface MapSubjectProps {
  readonly search: MapSearch;
  readonly graph: ServiceGraph | undefined;
  readonly incident: Incident | undefined;
}

/** Names the incident or node that the map is limited to. */
export function MapSubject({ search, graph, incident }: MapSubjectProps) {
  const navigate = useNavigate({ from: "/map" });
  const shared = keepShared(search);
  const node = graph?.nodes.get(search.around ?? "");
  const absent = incident?.services.filter((one) => graph && !graph.nodes.has(one)).length ?? 0;
  return (
    <div className={css.head}>
      {search.incident ? (
        <h2 className="cut">
          Paths of{" "}
          <Link
            to="/incidents/$id"
            params={{ id: search.incident }}
            search={shared}
            className="accentText"
          >
            {plainText(incident?.title ?? "the incident")}
          </Link>
        </h2>
      ) : (
        <>
          <h2 className="cut">
            Calls around{" "}
            {node ? (
              <Link {...nodeLink(node, shared)} className="accentText">
                {plainText(node.name)}
              </Link>
            ) : (
              plainText(search.around ?? "")
            )}
          </h2>
          <span className="text3">Depth</span>
          <Segments
            label="Depth"
            options={[[undefined, "1"], "2", "3"]}
            value={search.depth}
            change={(depth) => void navigate({ search: { ...search, depth } })}
          />
        </>
      )}
      {absent > 0 && (
        <span className="warnText">
          Services without spans in this range and environment: {absent}
        </span>
      )}
      <span className="grow" />
      <Link to="/map" search={shared} className="accentText">
        Full map
      </Link>
    </div>
  );
}
