import { useCoverage } from "../app/pageStatus";
import { plainText } from "../controls/plainText";
import css from "./dashboards.module.css";

/** Shows which of a dashboard's panels the page's warnings are about. The tooltip has the full text. */
export function PanelWarnings() {
  const { isTruncated, warnings } = useCoverage();
  const text = plainText([...(isTruncated ? ["Partial"] : []), ...warnings].join(" · "));
  return (
    text !== "" && (
      <p className={css.footnote} role="status" title={text}>
        <span className="warnText cut">{text}</span>
      </p>
    )
  );
}
