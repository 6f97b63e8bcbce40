import { Button } from "../controls/Button";
import { Strip } from "../controls/states";
import { quoted } from "./query/terms";

/** Offers to search for a pasted line in which punctuation was read as search syntax. */
export function TextOffer({
  query,
  runQuery,
}: {
  readonly query: string;
  readonly runQuery: (query: string) => void;
}) {
  return (
    <Strip>
      If you pasted a log line, parts of it were read as search syntax.{" "}
      <Button onClick={() => runQuery(quoted(query))}>Search for the whole line</Button>
    </Strip>
  );
}
