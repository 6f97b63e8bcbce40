package io.heliograph.logindex.record;

import io.heliograph.logindex.body.RecordLevel;
import io.heliograph.storage.filter.TextRules;
import io.heliograph.storage.page.Bytes;
import io.heliograph.wire.log.LogRecordView;

/**
 * Finds the levels that a page's records had for the server that wrote a deletion or a thinning
 * decision. Confined to one thread.
 *
 * <p>A replay stores old records with the levels of the current rules. For example, {@code
 * ERRO[0007]} had no level in release 064b7a6, and is now an error. That release's deletion of
 * {@code level:error} must still keep it, so its level is detected again by the earlier rules.
 */
final class EarlierLevels {

  private final RecordEncoder encoder;
  private final TextRules rules;
  private final LogRecordView view = new LogRecordView();

  EarlierLevels(RecordPage page) {
    this.encoder = new RecordEncoder(page);
    this.rules = page.rules();
  }

  /** The level of a record that was sent without a severity number. */
  long of(int row, long stored) {
    LogRecordView logRecord = read(row);
    // Any other stored level is that of a release, so it is the one that the writer saw.
    boolean isCurrent = stored == RecordLevel.found(logRecord);
    return isCurrent ? RecordLevel.found(logRecord, rules) : stored;
  }

  /** The level of such a record, whichever release has stored it. */
  long detect(int row) {
    return RecordLevel.found(read(row), rules);
  }

  private LogRecordView read(int row) {
    Bytes message = encoder.record(row);
    return view.wrap(message.unsafeArray(), 0, message.length());
  }
}
