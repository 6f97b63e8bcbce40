import { useMatches } from "@tanstack/react-router";
import { useMayOpen } from "../app/rights";
import { Message } from "../controls/states";

/** Shows the page, unless it is denied to the user's teams. */
export function InScope({ children }: { readonly children: React.ReactNode }) {
  // The location changes earlier than the page, which would then appear until the next has loaded.
  const path = useMatches({ select: (matches) => matches.at(-1)?.pathname ?? "" });
  const mayOpen = useMayOpen();
  return mayOpen(path) ? (
    children
  ) : (
    <Message title="This page is outside your scope">
      <p>It shows data of all services, and you can read only those of your teams.</p>
    </Message>
  );
}
