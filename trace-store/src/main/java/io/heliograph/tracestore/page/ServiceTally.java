package io.heliograph.tracestore.page;

import io.heliograph.base.encoding.Bytes;
import io.heliograph.storage.index.RowCounts;
import io.heliograph.storage.page.BytesColumn;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.storage.usage.GroupedRows;
import io.heliograph.storage.usage.PageUsageReader;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * Counts spans by service and error status. A key is the service name followed by one byte: 1 for
 * errors, otherwise 0. The keys are part of the on-disk format.
 */
public final class ServiceTally {

  private static final byte OK = 0;
  private static final byte ERROR = 1;

  /** Span counts, indexed by entry of the service column. */
  private final long[] spans;

  private final long[] errors;
  private final BytesColumn services;

  private ServiceTally(BytesColumn services) {
    this.services = services;
    this.spans = new long[services.entryCount()];
    this.errors = new long[services.entryCount()];
  }

  /** Counts all spans of a page. */
  public static RowCounts of(SpanPage page) {
    return of(page, RowSet.all(page.rowCount()));
  }

  /** Counts the spans that start in a range. */
  public static RowCounts of(SpanPage page, TimeRange range) {
    RowSet rows = RowSet.all(page.rowCount());
    range.retain(rows, page.starts());
    return of(page, rows);
  }

  /** Counts some spans. */
  public static RowCounts of(SpanPage page, RowSet rows) {
    BytesColumn services = page.services();
    int[] resources = page.resources().toInts();
    int[] statuses = page.statuses().toInts();
    ServiceTally tally = new ServiceTally(services);
    for (int row = rows.next(0); row >= 0; row = rows.next(row + 1)) {
      int service = services.entryOf(resources[row]);
      tally.spans[service]++;
      tally.errors[service] += statuses[row] == SpanPageBuilder.STATUS_ERROR ? 1 : 0;
    }
    return tally.finish();
  }

  private RowCounts finish() {
    Map<Bytes, Long> spansByKey = new HashMap<>();
    for (int service = 0; service < spans.length; service++) {
      add(spansByKey, service, OK, spans[service] - errors[service]);
      add(spansByKey, service, ERROR, errors[service]);
    }
    return new RowCounts(Arrays.stream(spans).sum(), spansByKey);
  }

  private void add(Map<Bytes, Long> spansByKey, int service, byte status, long count) {
    if (count > 0) {
      int length = services.length(service);
      byte[] key = new byte[length + 1];
      System.arraycopy(services.data(), services.start(service), key, 0, length);
      key[length] = status;
      spansByKey.merge(Bytes.copyOf(key), count, Long::sum);
    }
  }

  /** Returns the service name of a key. */
  public static String service(Bytes key) {
    return serviceBytes(key).utf8();
  }

  public static Bytes serviceBytes(Bytes key) {
    return Bytes.copyOf(key.unsafeArray(), 0, key.length() - 1);
  }

  /** Whether a key may count spans whose resource has no service name. */
  public static boolean mayBeUnnamed(Bytes key) {
    byte[] unknown = ResourceService.UNKNOWN;
    return Arrays.equals(key.unsafeArray(), 0, key.length() - 1, unknown, 0, unknown.length);
  }

  /** Whether a key counts spans with status error. */
  public static boolean isError(Bytes key) {
    return key.at(key.length() - 1) == ERROR;
  }

  /** Attributes spans to services for storage usage reports. Immutable. */
  public static final class Usage implements PageUsageReader.Services {

    @Override
    public RowCounts tally(PageReader page, TimeRange range, boolean isWhole) {
      SpanPage spans = new SpanPage(page);
      return isWhole ? of(spans) : of(spans, range);
    }

    @Override
    public String name(Bytes key) {
      return service(key);
    }

    @Override
    public GroupedRows groups(PageReader page) {
      return OperationRows.of(page);
    }
  }
}
