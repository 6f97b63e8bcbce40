import type { TailRecords, LogRecord } from "../../api/logs";

/** The maximum batch size; the page can process this many records within one frame. */
export const BATCH_RECORDS_MAX = 1_000;

/**
 * Buffers records while the page is busy. Keeps at most one batch: the oldest records are dropped and counted, so a
 * burst cannot freeze the page.
 */
export class TailBatches {
  private records: LogRecord[] = [];
  private dropped = 0;
  private warning: string | undefined;

  add(arrived: TailRecords): void {
    this.records = this.records.concat(arrived.records);
    this.dropped += arrived.dropped;
    this.warning = arrived.warning ?? this.warning;
    const excess = this.records.length - BATCH_RECORDS_MAX;
    if (excess > 0) {
      this.records = this.records.slice(excess);
      this.dropped += excess;
    }
  }

  get isEmpty(): boolean {
    return this.records.length === 0 && this.dropped === 0 && this.warning === undefined;
  }

  take(): TailRecords {
    const batch = { records: this.records, dropped: this.dropped, warning: this.warning };
    this.records = [];
    this.dropped = 0;
    this.warning = undefined;
    return batch;
  }
}
