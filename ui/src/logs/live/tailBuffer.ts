import type { TailRecords, LogRecord } from "../../api/logs";
import { nanosBetween, unixNanosOfMillis } from "../../time/units";

/** Records that the page keeps of a tail. */
export const TAIL_RECORDS_MAX = 10_000;
const RATE_MILLIS = 5_000;

/** A live tail as it is shown. Immutable. */
export interface Tail {
  /** Newest first. */
  readonly records: readonly LogRecord[];
  /** Records that arrived while the list was held. */
  readonly waiting: number;
  readonly perSecond: number;
  /** From the time of the newest record to its arrival here; undefined before the first one. */
  readonly lagNanos: number | undefined;
  /** Records dropped since the start because there were too many. */
  readonly dropped: number;
  /** Why the server last skipped an unknown number of records; undefined if it never did. */
  readonly warning: string | undefined;
}

/** The latest records of a tail. While the buffer is held, new records are queued so that the list does not move. */
export class TailBuffer {
  private tail: Tail;
  private waiting: readonly LogRecord[] = [];
  private isHeld = false;
  private recent: { readonly millis: number; readonly count: number }[] = [];
  /** Records from before the tail started; the tail may deliver some of them again. */
  private readonly known: ReadonlySet<string>;
  private readonly listeners = new Set<() => void>();

  /** @param records the existing records, newest first */
  constructor(records: readonly LogRecord[]) {
    this.known = new Set(records.map(keyOf));
    this.tail = {
      records,
      waiting: 0,
      perSecond: 0,
      lagNanos: undefined,
      dropped: 0,
      warning: undefined,
    };
  }

  readonly snapshot = (): Tail => this.tail;

  readonly subscribe = (listener: () => void): (() => void) => {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  };

  add({ records, dropped, warning }: TailRecords, nowMillis: number): void {
    const arrived = records
      .filter((one) => !this.known.has(keyOf(one)))
      .sort((a, b) => (a.time < b.time ? 1 : a.time > b.time ? -1 : 0));
    this.waiting = merged(arrived, this.waiting);
    this.recent = [
      ...this.recent.filter((one) => one.millis > nowMillis - RATE_MILLIS),
      { millis: nowMillis, count: records.length + dropped },
    ];
    const latest = arrived[0]?.time;
    this.change({
      perSecond: this.recent.reduce((sum, one) => sum + one.count, 0) / (RATE_MILLIS / 1_000),
      lagNanos:
        latest === undefined
          ? this.tail.lagNanos
          : Math.max(0, nanosBetween(latest, unixNanosOfMillis(nowMillis))),
      dropped: this.tail.dropped + dropped,
      warning: warning ?? this.tail.warning,
    });
  }

  /** Takes records from just before the tail began, some of which may be here already. */
  fill(records: readonly LogRecord[]): void {
    const here = new Set([...this.tail.records, ...this.waiting].map(keyOf));
    this.waiting = merged(
      records.filter((one) => !here.has(keyOf(one))),
      this.waiting,
    );
    this.change({});
  }

  readonly hold = (isHeld: boolean): void => {
    if (isHeld !== this.isHeld) {
      this.isHeld = isHeld;
      this.change({});
    }
  };

  private change(part: Partial<Tail>): void {
    const records = this.isHeld ? this.tail.records : merged(this.waiting, this.tail.records);
    this.waiting = this.isHeld ? this.waiting : [];
    this.tail = { ...this.tail, ...part, records, waiting: this.waiting.length };
    this.listeners.forEach((listener) => listener());
  }
}

/** Two lists, newest first, as one; no more than are kept. */
function merged(a: readonly LogRecord[], b: readonly LogRecord[]): readonly LogRecord[] {
  if (a.length === 0) {
    return b;
  }
  const all: LogRecord[] = [];
  for (let i = 0, j = 0; all.length < TAIL_RECORDS_MAX && (i < a.length || j < b.length);) {
    all.push(j >= b.length || (i < a.length && a[i].time >= b[j].time) ? a[i++] : b[j++]);
  }
  return all;
}

function keyOf(record: LogRecord): string {
  return record.id || `${record.time} ${record.body}`;
}
