import { CreateAlert } from "../alerts/CreateAlert";
import { promqlIn } from "../api/environment";
import { useSession } from "../app/session";
import { plainText } from "../controls/plainText";
import { Strip } from "../controls/states";
import { useDroppedSpans } from "../services/useDroppedSpans";

interface Props {
  readonly service: string;
  /** Shows only the mark beside a figure. */
  readonly isMark?: boolean;
}

/** Says that a service's figures lack the spans that its SDKs have lost in the range. */
export default function DroppedSpans({ service, isMark = false }: Props) {
  const { http } = useSession();
  const found = useDroppedSpans(service);
  if (isMark) {
    return (
      found.length > 0 && (
        <small className="warnText" title={plainText(found.map((one) => one.summary).join(" "))}>
          lacks spans
        </small>
      )
    );
  }
  return found.map((one) => (
    <Strip key={one.service}>
      <b className="strong">{plainText(one.summary)}</b> The figures and SLOs lack them.{" "}
      {one.advice}{" "}
      <CreateAlert
        queries={[
          {
            name: `Lost spans of ${one.service}`,
            summary: "{{ $value | humanize }} spans were lost in 5 minutes",
            language: "promql",
            text: promqlIn(one.query, http.environment),
            limit: "0",
          },
        ]}
      />
    </Strip>
  ));
}
