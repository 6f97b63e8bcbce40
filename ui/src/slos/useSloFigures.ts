import { useFigures } from "../controls/useFigures";
import { budgetText, burnText, percentText } from "./sloText";

/** Formats the results of an SLO, with the marks of `useFigures` if its response is partial. */
export function useSloFigures() {
  const { formatCount, ofRead } = useFigures();
  const marked = (format: (ratio: number) => string) => (ratio: number) =>
    Number.isFinite(ratio) ? ofRead(format(ratio)) : format(ratio);
  return {
    formatCount,
    actualText: marked(percentText),
    budgetText: marked(budgetText),
    burnText: marked(burnText),
  };
}
