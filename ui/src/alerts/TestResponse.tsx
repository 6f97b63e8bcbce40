import type { ReceiverResponse } from "../api/alerting";
import { plainText } from "../controls/plainText";
import { ErrorMessage } from "../controls/states";
import { formatRough } from "../time/format";

/** A receiver's response to a test notification. */
export function TestResponse({
  trial: { data, error, isPending },
}: {
  readonly trial: {
    readonly data: ReceiverResponse | undefined;
    readonly error: Error | null;
    readonly isPending: boolean;
  };
}) {
  if (isPending) {
    return (
      <p role="status" className="text3">
        Sending a test message
      </p>
    );
  }
  if (error) {
    return <ErrorMessage error={error} />;
  }
  return data ? (
    <p role="status" className={data.delivered ? "okText" : "errorText"}>
      {data.delivered ? "Delivered" : "Not delivered"} in {formatRough(data.elapsedNanos)}:{" "}
      {plainText(data.answer)}
    </p>
  ) : null;
}
