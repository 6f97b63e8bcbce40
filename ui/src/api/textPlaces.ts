import { readTextPlace, type TextPlace as TextPlaceMessage } from "./generated/readers/correlation";
import type { HttpClient } from "./http";

/** An attribute, or the log bodies, in which a string was found. */
export interface TextPlace extends Omit<TextPlaceMessage, "intrinsic"> {
  readonly signal: "traces" | "logs" | "metrics";
  /** An attribute key or `status_message`; undefined for the body. */
  readonly attribute: string | undefined;
}

/** Searches all stored data for a pasted string. */
export async function findText(
  http: HttpClient,
  text: string,
  signal?: AbortSignal,
): Promise<TextPlace[]> {
  const { places = [] } = await http.call("CorrelationService/FindText", { text }, signal);
  return places.map(readTextPlace).map(placeOf);
}

function placeOf({ signal, attribute, intrinsic, ...place }: TextPlaceMessage): TextPlace {
  return {
    ...place,
    signal: signal === "unspecified" ? "logs" : signal,
    attribute: intrinsic === "body" ? undefined : (attribute ?? intrinsic),
  };
}
