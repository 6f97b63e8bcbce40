import { useQuery } from "@tanstack/react-query";
import { listFailingReceivers, type FailingReceiver } from "../api/alerting";
import { useSession } from "../app/session";
import { plainText } from "../controls/plainText";
import { Strip } from "../controls/states";
import { formatWall } from "../time/format";

const REFRESH_MILLIS = 15_000;

interface FailingReceiversProps {
  /** Further receivers are only counted. */
  readonly shownMax?: number;
  readonly children?: React.ReactNode;
}

const failureText = ({ name, title, error, since }: FailingReceiver) =>
  plainText(`${title || name} (${error}, since ${formatWall(since)})`);

/** Warns of the receivers that do not accept their notifications now, whatever the time range. */
export function FailingReceivers({ shownMax = Infinity, children }: FailingReceiversProps) {
  const { http } = useSession();
  const { data = [] } = useQuery({
    queryKey: ["alert-receiver", http.tenant, "failing"],
    queryFn: ({ signal }) => listFailingReceivers(http, signal),
    refetchInterval: REFRESH_MILLIS,
    staleTime: 0,
  });
  return (
    data.length > 0 && (
      <Strip>
        <b>
          Notifications do not reach {data.length === 1 ? "a receiver" : `${data.length} receivers`}
          :
        </b>{" "}
        {data.slice(0, shownMax).map(failureText).join(", ")}
        {data.length > shownMax && ` and ${data.length - shownMax} more`}. They are retried.{" "}
        {children}
      </Strip>
    )
  );
}
