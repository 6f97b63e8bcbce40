import type { DocumentVersion } from "../../api/documents";
import { whoMade } from "../../controls/Changed";
import { Message } from "../../controls/states";
import { formatWall } from "../../time/format";

/** Shown in place of a deleted dashboard. */
export default function DeletedDashboard({ last }: { readonly last: DocumentVersion }) {
  return (
    <Message title="This dashboard was deleted">
      <p>
        {whoMade(last)} deleted it at {formatWall(last.changed)}.
      </p>
    </Message>
  );
}
