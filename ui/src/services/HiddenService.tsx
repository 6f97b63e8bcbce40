import { useSearch } from "@tanstack/react-router";
import { keepShared, type SharedSearch } from "../app/search";
import { useSession } from "../app/session";
import { plainText } from "../controls/plainText";
import { Message } from "../controls/states";
import { CallTable } from "./CallTable";
import { around } from "./graph";
import { useServiceGraph } from "./useServiceGraph";
import css from "./services.module.css";

export function HiddenServiceMessage({ service }: { readonly service: string }) {
  return (
    <Message title={`${plainText(service)} is outside your scope`}>
      <p>None of your teams has this service, so its requests, errors and incidents are hidden.</p>
    </Message>
  );
}

/** The page of another team's service: its calls with the user's services are all that is known. */
export default function HiddenService({ service }: { readonly service: string }) {
  const shared = keepShared(useSearch({ strict: false }) as SharedSearch);
  const { range } = useSession();
  const whole = useServiceGraph().data?.graph;
  const graph = whole && around(whole, service, 1);
  return (
    <>
      <header className={css.head}>
        <h1 className="cut">{plainText(service)}</h1>
      </header>
      <HiddenServiceMessage service={service} />
      {graph?.edges[0] && (
        <CallTable graph={graph} seconds={Number(range.end - range.start) / 1e9} shared={shared} />
      )}
    </>
  );
}
