package io.heliograph.query.trace;

import io.heliograph.query.call.ApiErrors;
import io.heliograph.query.call.Call;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.TraceStore;
import io.heliograph.tracestore.search.TraceOrder;
import io.heliograph.tracestore.search.TraceSearch;
import io.heliograph.tracestore.search.TraceSummary;
import io.heliograph.tracestore.span.TraceId;
import java.util.HexFormat;
import java.util.List;

/**
 * Trace IDs as requests have them: 32 hexadecimal digits, less if they begin with zeros, or the
 * last 16 alone, which are all that services pass on that know trace IDs of 64 bits.
 */
public final class TraceIdText {

  private static final int DIGITS = 2 * TraceId.BYTES;
  private static final int SHORT_DIGITS = 2 * TraceId.SHORT_BYTES;

  /** More traces than this don't end with the same 64 bits but on purpose. */
  private static final int SAME_END_MAX = 20;

  private TraceIdText() {}

  /** Reads an ID that may lack the zeros that it begins with. */
  public static TraceId read(String field, String text) {
    if (text.isEmpty() || text.length() > DIGITS || !text.chars().allMatch(HexFormat::isHexDigit)) {
      throw ApiErrors.invalid(field, "'" + text + "' (expected: 1 to 32 hexadecimal digits)");
    }
    return TraceId.ofHex("0".repeat(DIGITS - text.length()) + text);
  }

  /**
   * The trace that an ID names. If there is none with zeros before the digits, it is the newest
   * that ends with them.
   */
  public static TraceId find(TraceStore store, Call call, String field, String text) {
    TraceId whole = read(field, text);
    if (text.length() > SHORT_DIGITS) {
      return whole;
    }
    Filter filter = Filter.equal(Field.intrinsic("short_trace_id"), Value.of(whole.shortBytes()));
    List<TraceId> found =
        store
            .search(
                call.tenant(),
                new TraceSearch(TimeRange.ALL, filter, TraceOrder.NEWEST, SAME_END_MAX, ""),
                call.budget())
            .traces()
            .stream()
            .map(TraceSummary::traceId)
            .toList();
    return found.isEmpty() || found.contains(whole) ? whole : found.getFirst();
  }
}
