import { Link } from "@tanstack/react-router";
import { useState } from "react";
import { keepShared } from "../app/search";
import { plainText } from "../controls/plainText";
import { Popover } from "../controls/Popover";
import { formatClock, formatIso } from "../time/format";
import type { Deploy } from "./deploys";
import css from "./traces.module.css";

interface DeployLabelProps {
  readonly deploys: readonly Deploy[];
  readonly style: React.CSSProperties;
}

const nameOf = ({ service, version }: Deploy) => plainText(`${service} ${version}`);

/** A link to a deploy, or a button that lists several. */
export function DeployLabel({ deploys, style }: DeployLabelProps) {
  const [open, setOpen] = useState(false);
  const link = (one: Deploy, text: string) => (
    <Link
      key={`${nameOf(one)} ${one.time}`}
      to="/services/$service"
      params={{ service: one.service }}
      search={(old) =>
        one.isRollout
          ? keepShared(old)
          : { ...keepShared(old), version: one.version, at: formatIso(one.time) }
      }
      title={text}
      className="cut"
    >
      {text}
    </Link>
  );
  return (
    <div className={css.deploy} style={style} data-deploys={deploys.length}>
      {deploys.length === 1 ? (
        link(deploys[0], nameOf(deploys[0]))
      ) : (
        <Popover
          label="Deploys"
          className={css.deploys}
          align="start"
          open={open}
          setOpen={setOpen}
          renderTrigger={(button) => (
            <button type="button" {...button}>
              {deploys.length} deploys
            </button>
          )}
        >
          {deploys.map((one) => link(one, `${formatClock(one.time)} ${nameOf(one)}`))}
        </Popover>
      )}
    </div>
  );
}
