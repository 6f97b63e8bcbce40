package io.heliograph.tracestore.page;

import io.heliograph.storage.page.BytesColumnBuilder;
import io.heliograph.storage.page.BytesDictionary;
import io.heliograph.storage.page.LongColumnBuilder;
import io.heliograph.storage.page.PageBuilder;
import io.heliograph.tracestore.red.RedTable;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/**
 * Aggregates a page's spans by service, name and kind. Each operation refers to its name by the row
 * of one of its spans, because repeating the names would take about as much space as the sums.
 * Confined to the thread of its page builder.
 */
final class OperationTable {

  private static final int KEY_BYTES = 3 * Integer.BYTES;
  private static final VarHandle INT =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);

  private final BytesColumnBuilder services;
  private final LongColumnBuilder kinds;
  private final LongColumnBuilder rows;
  private final RedTable sums;

  /** Numbers the distinct operations. A key consists of service number, name number and kind. */
  private final BytesDictionary operations = new BytesDictionary();

  private final byte[] key = new byte[KEY_BYTES];

  OperationTable(PageBuilder page) {
    services = page.dictionary(SpanColumns.OPERATION_SERVICE);
    kinds = page.longs(SpanColumns.OPERATION_KIND);
    rows = page.longs(SpanColumns.OPERATION_ROW);
    sums = new RedTable(page, SpanColumns.OPERATION);
    page.onClear(operations::clear);
  }

  /**
   * Counts a span.
   *
   * @param service number of its service's name in the page
   * @param name number of its name in the page
   */
  void count(int row, int service, int name, int kind, boolean isError, long durationNanos) {
    INT.set(key, 0, service);
    INT.set(key, Integer.BYTES, name);
    INT.set(key, 2 * Integer.BYTES, kind);
    int operation = operations.add(key, 0, KEY_BYTES);
    if (operation == rows.count()) {
      kinds.add(kind);
      rows.add(row);
    }
    sums.count(operation, isError, durationNanos);
  }

  /**
   * Writes the sums.
   *
   * @param names the dictionary of service names
   */
  void finish(BytesDictionary names) {
    for (int operation = 0; operation < operations.size(); operation++) {
      int service = (int) INT.get(operations.data(), operations.start(operation));
      int ignored = services.add(names.data(), names.start(service), names.length(service));
    }
    sums.finish();
  }
}
