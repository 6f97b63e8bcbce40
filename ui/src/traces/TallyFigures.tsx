import { countInterval, failureInterval, type Tally } from "../api/intervals";
import { Figure } from "../controls/Figure";
import { formatPercent, formatRough } from "../time/format";
import type { Heat } from "./heat";

type Shared = Pick<React.ComponentProps<typeof Figure>, "range" | "place" | "children">;
type TallyProps = Shared & { readonly tally: Tally };

export function Count({ tally: { count, margin = 0 }, ...rest }: TallyProps) {
  return <Figure value={count} interval={countInterval(count, margin)} {...rest} />;
}

export function Errors({ tally, ...rest }: TallyProps) {
  return <Count tally={{ ...tally, count: tally.errors, margin: tally.errorMargin }} {...rest} />;
}

export function ErrorShare({ tally }: TallyProps) {
  const format = (share: number) => formatPercent(share, 1);
  return (
    <Figure
      value={tally.errors / tally.count}
      interval={failureInterval(tally)}
      format={format}
      isCount={false}
    />
  );
}

type QuantileProps = Shared & {
  readonly heat: Heat;
  readonly share: number;
  readonly columns?: readonly [from: number, to: number];
};

export function Quantile({ heat, share, columns, ...rest }: QuantileProps) {
  const [from, to] = columns ?? [0, heat.columns];
  const [value, interval] = [
    heat.quantile(share, from, to),
    heat.quantileInterval(share, from, to),
  ];
  return (
    value !== undefined && (
      <Figure value={value} interval={interval} format={formatRough} isCount={false} {...rest} />
    )
  );
}
