package io.heliograph.tracestore.rollup;

import io.heliograph.storage.rollup.SliceTable;
import io.heliograph.storage.rollup.Summaries;
import io.heliograph.tracestore.red.Red;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The sums of one time slice, by key number. Confined to one thread. */
final class ServiceSums {

  static final Summaries<ServiceSums> SUMMARIES =
      new Summaries<>() {
        @Override
        public ServiceSums create() {
          return new ServiceSums();
        }

        @Override
        public void merge(ServiceSums sums, ServiceSums other) {
          other.spans.forEach((key, red) -> sums.spans(key).include(red));
          other.calls.forEach((key, red) -> sums.calls(key).include(red));
        }

        @Override
        public List<SliceTable> encode(ServiceSums sums) {
          return List.of(Cells.of(sums.spans), Cells.of(sums.calls));
        }

        @Override
        public void decode(List<SliceTable> tables, ServiceSums sums) {
          Cells.addTo(tables.get(RedTable.SPANS.index()), sums::spans);
          Cells.addTo(tables.get(RedTable.CALLS.index()), sums::calls);
        }
      };

  private final Map<Integer, Red> spans = new HashMap<>();
  private final Map<Integer, Red> calls = new HashMap<>();

  Red spans(Integer key) {
    return spans.computeIfAbsent(key, _ -> new Red(_ -> {}));
  }

  Red calls(Integer key) {
    return calls.computeIfAbsent(key, _ -> new Red(_ -> {}));
  }

  /** The cells of a table, as a mutable map. */
  Map<Integer, Red> cells(RedTable table) {
    return table == RedTable.SPANS ? spans : calls;
  }

  long storedSpanCount() {
    return spans.values().stream().mapToLong(Red::storedSpanCount).sum();
  }
}
