package io.heliograph.tracestore.page;

import io.heliograph.exceptions.ExceptionAttributes;
import io.heliograph.storage.attribute.Level;
import io.heliograph.storage.attribute.ValueRows;
import io.heliograph.storage.attribute.Values;
import io.heliograph.storage.page.Bytes;
import io.heliograph.storage.page.RowSet;
import io.heliograph.tracestore.red.TraceCalls;
import io.heliograph.wire.Convention;
import java.util.List;
import java.util.function.Predicate;

/**
 * Decides which spans of a page have failed.
 *
 * <p>A task runner that catches a task's exception can leave the span's status unset, so a job that
 * always fails would look normal. Such a span has failed if it has {@code error.type} or an escaped
 * exception. A server span also needs a 5xx response, because frameworks throw exceptions for a
 * 404. A call fails only by its status, and the status OK overrides all attributes.
 */
public final class FailedSpans {
  private static final int STATUS_UNSET = 0;
  private static final List<String> ERROR_TYPE = List.of(ExceptionAttributes.ERROR_TYPE);
  private static final List<String> ESCAPED = List.of("exception.escaped");

  private FailedSpans() {}

  /** The rows of the failed spans. */
  public static RowSet of(SpanPage page) {
    RowSet failed =
        page.statuses()
            .between(SpanPageBuilder.STATUS_ERROR, SpanPageBuilder.STATUS_ERROR)
            .where(row -> !page.driverSteps().isSkipped(row));
    failed.or(withoutStatus(page));
    return failed;
  }

  private static RowSet withoutStatus(SpanPage page) {
    RowSet rows = matching(page, Level.ITEM, ERROR_TYPE, type -> !type.isEmpty());
    // Python's SDK sends this flag as the string "True".
    RowSet events = matching(page, Level.EVENT, ESCAPED, "true"::equalsIgnoreCase);
    if (!events.isEmpty()) {
      int[] spans = ValueRows.parentsOf(page.eventCounts());
      for (int event : events.toArray()) {
        rows.add(spans[event]);
      }
    }
    rows.and(page.statuses().between(STATUS_UNSET, STATUS_UNSET));
    if (rows.isEmpty()) {
      return rows;
    }
    RowSet serverErrors =
        matching(page, Level.ITEM, Convention.HTTP_STATUS.keys(), code -> code.startsWith("5"));
    return rows.where(row ->
        switch ((int) page.kinds().at(row)) {
          case TraceCalls.CLIENT, TraceCalls.PRODUCER -> false;
          case TraceCalls.SERVER -> serverErrors.contains(row);
          default -> true;
        });
  }

  /** The rows of a level in which one of some attributes has a matching value. */
  private static RowSet matching(
      SpanPage page, Level level, List<String> keys, Predicate<String> matches) {
    var attributes = page.attributes(level);
    RowSet found = RowSet.none(attributes.rowCount());
    for (String key : keys) {
      attributes.forEach(
          Bytes.utf8(key),
          (_, _, rows, column) -> {
            Values values = column.get();
            for (int index = 0; index < rows.length; index++) {
              if (matches.test(text(values, index))) {
                found.add(rows[index]);
              }
            }
          });
    }
    return found;
  }

  private static String text(Values values, int index) {
    return switch (values) {
      case Values.Text texts -> texts.column().at(index).utf8();
      case Values.Longs longs -> Long.toString(longs.column().at(index));
      case Values.Flags flags -> Boolean.toString(flags.column().at(index));
      case Values.Doubles _, Values.Binary _, Values.Empty _ -> "";
    };
  }
}
