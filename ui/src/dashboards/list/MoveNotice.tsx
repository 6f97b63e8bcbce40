import { useMutation } from "@tanstack/react-query";
import { useSession } from "../../app/session";
import { GuardedButton } from "../../controls/GuardedButton";
import { forget, useShelf } from "../local/shelf";
import { createDashboard, loadDashboard } from "../stored";
import dashboards from "../dashboards.module.css";

/** Offers to move browser-only dashboards to the server. Each local copy is deleted once saved. */
export function MoveNotice({ moved }: { readonly moved: () => void }) {
  const { http } = useSession();
  const own = Object.entries(useShelf());
  const moving = useMutation({
    mutationFn: async () => {
      for (const [name, dashboard] of own) {
        const known = await loadDashboard(http, name);
        // An earlier attempt may have got as far as this.
        if (JSON.stringify(known?.dashboard) !== JSON.stringify(dashboard)) {
          await createDashboard(http, dashboard, name);
        }
        forget(name);
      }
    },
    onSettled: moved,
  });
  return own.length === 0 ? null : (
    <div className={dashboards.notice} role="status">
      <span>
        {own.length === 1
          ? `${own[0][1].title} is stored only in this browser.`
          : `${own.length} dashboards are stored only in this browser: ${own
              .slice(0, 3)
              .map(([, one]) => one.title)
              .join(", ")}${own.length > 3 ? ", …" : "."}`}
        {moving.error && <span className="errorText"> {moving.error.message}</span>}
      </span>
      <GuardedButton
        needs="write"
        variant="primary"
        onClick={() => moving.mutate()}
        disabled={moving.isPending}
      >
        Move {own.length === 1 ? "it" : "them"} to the server
      </GuardedButton>
    </div>
  );
}
