import { Users } from "lucide-react";
import { useState } from "react";
import { grantsWith, type Identity } from "../api/identity";
import { chooseOwner, isScoped, newOwner, ownersWith } from "../api/scope";
import { useSession } from "../app/session";
import shell from "../app/shell.module.css";
import { Button } from "../controls/Button";
import { OwnerSelect } from "../controls/Owner";
import { plainText } from "../controls/plainText";
import { Popover } from "../controls/Popover";
import css from "./access.module.css";

/** The user's teams and their services, in the top bar. Renders nothing without teams. */
export function Scope({ identity }: { readonly identity: Identity }) {
  const { tenant } = useSession().http;
  const [isOpen, setOpen] = useState(false);
  const [, setChosen] = useState<string>();
  const teams = ownersWith(identity, "read", tenant)
    .filter((team) => team !== "")
    .join(", ");
  if (teams === "") {
    return null;
  }
  const services = [
    ...new Set(grantsWith(identity, "read", tenant).flatMap((one) => one.services)),
  ];
  const owners = ownersWith(identity, "write", tenant);
  const choose = (owner: string) => {
    chooseOwner(owner);
    setChosen(owner);
  };
  return (
    <Popover
      label="Your scope"
      className={shell.popover}
      align="end"
      open={isOpen}
      setOpen={setOpen}
      renderTrigger={(button) => (
        <Button {...button} title="Your scope" aria-label={`Team ${teams}`}>
          <Users size={14} aria-hidden="true" />
          <span className={`cut ${css.name} ${shell.optional}`}>{teams}</span>
        </Button>
      )}
    >
      <b className="medium">Team {teams}</b>
      <p>
        {isScoped(identity, "read", tenant)
          ? `You see only these services: ${plainText(services.sort().join(", ")) || "none"}`
          : "You see all services."}
      </p>
      {owners.length > 1 && (
        <>
          <p>The default owner of new documents:</p>
          <OwnerSelect
            label="Owner of new documents"
            owners={owners}
            value={newOwner(identity, tenant)}
            change={choose}
          />
        </>
      )}
    </Popover>
  );
}
