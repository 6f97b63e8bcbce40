import { useSession } from "../app/session";

/** In a form that saves a page's query, which does not contain the top bar's namespace or team. */
export function FilterNotSaved({ className = "" }: { readonly className?: string }) {
  return (
    useSession().http.filter !== "" && (
      <p className={`warnText ${className}`}>
        The selected namespace or team is not saved. To keep it, name its services in the query.
      </p>
    )
  );
}
