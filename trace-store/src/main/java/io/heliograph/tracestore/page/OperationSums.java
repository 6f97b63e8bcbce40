package io.heliograph.tracestore.page;

import io.heliograph.storage.page.BytesColumn;
import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.page.RowSet;
import io.heliograph.tracestore.red.Red;
import io.heliograph.tracestore.red.RedRows;
import io.heliograph.tracestore.red.Steps;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Aggregates a page's spans by service, name and kind, either from the page's precomputed sums or
 * span by span. Both give the same result.
 */
public final class OperationSums {

  /** Supplies the accumulator for an operation. May be called repeatedly for the same one. */
  @FunctionalInterface
  public interface Sums {

    /**
     * @param service entry of {@code services}
     * @param name entry of {@code names}
     * @param kind OTLP's number of the spans' kind
     * @return empty to skip the operation
     */
    Optional<Red> of(
        BytesColumn services, int service, BytesColumn names, int name, int kind, int step);
  }

  private record StepOperation(int service, int name, int kind, int step) {}

  private OperationSums() {}

  /** Adds all spans of the page, which must all start in {@code step}. */
  public static void addAll(SpanPage page, int step, Sums sums) {
    BytesColumn services = page.reader().bytes(SpanColumns.OPERATION_SERVICE);
    LongColumn kinds = page.reader().longs(SpanColumns.OPERATION_KIND);
    LongColumn rows = page.reader().longs(SpanColumns.OPERATION_ROW);
    BytesColumn names = page.names();
    RedRows red = new RedRows(page.reader(), SpanColumns.OPERATION);
    for (int operation = 0; operation < rows.count(); operation++) {
      int service = services.entryOf(operation);
      int name = names.entryOf((int) rows.at(operation));
      red.next(sums.of(services, service, names, name, (int) kinds.at(operation), step));
    }
  }

  /** Adds the spans among {@code rows} that start in a step. */
  public static void add(SpanPage page, RowSet rows, Steps steps, Sums sums) {
    BytesColumn services = page.services();
    LongColumn resources = page.resources();
    BytesColumn names = page.names();
    LongColumn kinds = page.kinds();
    LongColumn statuses = page.statuses();
    LongColumn starts = page.starts();
    LongColumn durations = page.durations();
    Map<StepOperation, Optional<Red>> known = new HashMap<>();
    for (int row = rows.next(0); row >= 0; row = rows.next(row + 1)) {
      int step = steps.of(starts.at(row));
      if (step != Steps.NONE) {
        int service = services.entryOf((int) resources.at(row));
        StepOperation operation =
            new StepOperation(service, names.entryOf(row), (int) kinds.at(row), step);
        Optional<Red> sum =
            known.computeIfAbsent(
                operation, key -> sums.of(services, service, names, key.name(), key.kind(), step));
        if (sum.isPresent()) {
          boolean isError = statuses.at(row) == SpanPageBuilder.STATUS_ERROR;
          sum.get().count(isError, durations.at(row));
        }
      }
    }
  }
}
