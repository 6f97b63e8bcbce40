import { patternCondition } from "../logs/patterns/patternQuery";
import { quoteIfNeeded } from "../query/syntax";

/** The log search for the records of a pattern, in one service or, if `service` is empty, in all. */
export function patternSearch(template: string, service = ""): string {
  const condition = patternCondition(template);
  return service === ""
    ? condition
    : `service:${quoteIfNeeded(service, service.startsWith("/"))} ${condition}`;
}
