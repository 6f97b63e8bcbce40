import { plainText } from "../controls/plainText";
import type { Deploy } from "../traces/deploys";

interface DeployTextProps {
  readonly deploy: Deploy;
  /** For a list of one service's deploys. */
  readonly omitsService?: boolean;
}

/** A deploy in words, such as "ledger 4.2.1 after 4.2.0". */
export function DeployText({ deploy, omitsService }: DeployTextProps) {
  const { service, version, before, isRollback } = deploy;
  return (
    <span className="cut">
      <b className="medium">{plainText(omitsService ? version : `${service} ${version}`)}</b>{" "}
      <span className="text3">
        {deploy.isRollout
          ? "no new version seen"
          : `${isRollback ? "rollback from" : "after"} ${plainText(before)}`}
      </span>
    </span>
  );
}
