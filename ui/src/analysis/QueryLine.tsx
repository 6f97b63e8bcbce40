import { CopyButton } from "../controls/CopyButton";
import { plainText } from "../controls/plainText";
import css from "./analysis.module.css";

interface QueryLineProps {
  readonly query: string;
  /** The actions on the query. */
  readonly children: React.ReactNode;
}

/** A generated query as a list item. */
export function QueryLine({ query, children }: QueryLineProps) {
  return (
    <li className={css.query}>
      <code className="mono">{plainText(query)}</code>
      <CopyButton text={query} what="query" />
      {children}
    </li>
  );
}
