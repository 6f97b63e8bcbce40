import { Link } from "@tanstack/react-router";
import { Fragment } from "react";
import type { SharedSearch } from "../app/search";
import { plainText } from "../controls/plainText";
import { Strip } from "../controls/states";
import { useDroppedSpans } from "./useDroppedSpans";

const NAMES_MAX = 8;

/** Names the services whose SDKs have lost spans, the largest share first. */
export default function DroppingServices({ shared }: { readonly shared: SharedSearch }) {
  const found = useDroppedSpans("");
  return (
    found.length > 0 && (
      <Strip>
        These services lost spans before they reached the server, so their figures lack them:{" "}
        {found.slice(0, NAMES_MAX).map(({ service, summary }, index) => (
          <Fragment key={service}>
            {index > 0 && ", "}
            <Link
              to="/services/$service"
              params={{ service }}
              search={shared}
              title={plainText(summary)}
              className="accentText"
            >
              {plainText(service)}
            </Link>
          </Fragment>
        ))}
        {found.length > NAMES_MAX && ` and ${found.length - NAMES_MAX} more`}
      </Strip>
    )
  );
}
