package io.heliograph.analysis.errors.scan;

import com.google.common.base.Suppliers;
import io.heliograph.analysis.errors.fingerprint.Fingerprinter;
import io.heliograph.analysis.errors.fingerprint.ParsedException;
import io.heliograph.base.encoding.Bytes;
import io.heliograph.exceptions.ExceptionAttributes;
import io.heliograph.logindex.LogFields;
import io.heliograph.logindex.record.BodiesOfType;
import io.heliograph.logindex.record.RecordIndexedFields;
import io.heliograph.logindex.record.RecordPage;
import io.heliograph.query.shard.LocalShard;
import io.heliograph.storage.attribute.Level;
import io.heliograph.storage.filter.CandidateDerivation;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.rollup.Rollups;
import io.heliograph.storage.search.SearchSnapshot;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.span.SpanId;
import io.heliograph.tracestore.span.TraceId;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Reads exceptions from the attributes of log records, and from the bodies of error records that
 * contain a stack trace. Immutable.
 */
enum LogExceptions implements ExceptionStore {
  INSTANCE;

  private static final long SEVERITY_INFO = 9;
  private static final long SEVERITY_ERROR = 17;

  private static final Filter PAGES =
      new Filter.Or(
          Stream.concat(
                  ExceptionAttributes.KEYS.stream()
                      .map(key -> Filter.exists(Field.attribute(Level.ITEM, key))),
                  Stream.of(
                      Filter.compare(
                          LogFields.SEVERITY,
                          Filter.Comparison.GREATER_OR_EQUAL,
                          Value.of(SEVERITY_ERROR))))
              .toList());

  @Override
  public Rollups rollups(LocalShard shard) {
    return shard.logs().rollups();
  }

  @Override
  public Candidates pages() {
    return CandidateDerivation.derive(PAGES, RecordIndexedFields.INSTANCE);
  }

  @Override
  public LongColumn rowTimes(PageReader page) {
    return new RecordPage(page).orderTimes();
  }

  @Override
  public TimeRange rowRange(TimeRange range, SearchSnapshot snapshot) {
    return range;
  }

  @Override
  public void read(PageReader reader, Consumer<ExceptionRow> found) {
    RecordPage page = new RecordPage(reader);
    RowSet all = RowSet.all(page.rowCount());
    Rows rows = new Rows(reader, page, found);
    ExceptionColumns columns = new ExceptionColumns(page.attributes(Level.ITEM));
    LongColumn severities = page.severities();
    for (int row : all.where(one -> columns.has(one) && !isDebug(severities.at(one))).toArray()) {
      rows.add(row, columns.at(row), () -> columns.stackTrace(row));
    }
    RowSet errors = all.where(row -> severities.at(row) >= SEVERITY_ERROR && !columns.has(row));
    if (!errors.isEmpty()) {
      BodiesOfType bodies = page.stringBodies();
      int[] entries = bodies.entriesByRow();
      for (int row :
          errors
              .where(
                  each -> entries[each] != BodiesOfType.NONE || page.textOfBytes(each).isPresent())
              .toArray()) {
        Supplier<Bytes> body =
            () -> page.textOfBytes(row).orElseGet(() -> bodies.column().entry(entries[row]));
        Fingerprinter.SHARED
            .ofBody(body.get())
            .ifPresent(
                exception -> rows.add(row, exception.withCustomKey(columns.customKey(row)), body));
      }
    }
  }

  /**
   * The conventions give DEBUG to exceptions that are no fault, such as a client's cancellation.
   */
  private static boolean isDebug(long severity) {
    return severity > 0 && severity < SEVERITY_INFO;
  }

  /** The exceptions of one page. */
  private static final class Rows {
    private final Consumer<ExceptionRow> found;
    private final RecordPage page;
    private final Supplier<Origins> origins;

    Rows(PageReader reader, RecordPage page, Consumer<ExceptionRow> found) {
      this.page = page;
      this.found = found;
      origins = Suppliers.memoize(() -> new Origins(reader, page.attributes(Level.RESOURCE)));
    }

    void add(int row, ParsedException exception, Supplier<Bytes> stackTrace) {
      Origins.Hashed origin = origins.get().at(page.resourceRow(row), page.scopeRow(row));
      found.accept(
          new ExceptionRow(
              row, origin, exception, page.orderTimes().at(row), 0, context(row), stackTrace));
    }

    private ExceptionRow.Context context(int row) {
      Bytes traceId = page.traceId(row);
      if (traceId.length() != TraceId.BYTES) {
        return new ExceptionRow.Context(0, 0, 0, true, 1);
      }
      TraceId trace = TraceId.at(traceId.unsafeArray(), 0);
      Bytes spanId = page.spanId(row);
      long span = spanId.length() == SpanId.BYTES ? SpanId.valueAt(spanId.unsafeArray(), 0) : 0;
      return new ExceptionRow.Context(trace.high(), trace.low(), span, true, 1);
    }
  }
}
