package io.heliograph.tracestore.rollup;

import io.heliograph.base.process.ProcessBudget;
import io.heliograph.storage.rollup.SliceTable;
import io.heliograph.storage.rollup.Summaries;
import java.util.List;

/** The sums of one time slice, by key number. Confined to one thread. */
final class ServiceSums {

  static final Summaries<ServiceSums> SUMMARIES =
      new Summaries<>() {
        @Override
        public ServiceSums create() {
          return new ServiceSums();
        }

        @Override
        public boolean keepsLargeParts() {
          return true;
        }

        @Override
        public long growingBytes() {
          return ProcessBudget.OF_THIS_PROCESS.serviceRollupBytes();
        }

        @Override
        public void merge(ServiceSums sums, ServiceSums other) {
          sums.spans.include(other.spans);
          sums.calls.include(other.calls);
        }

        @Override
        public List<SliceTable> encode(ServiceSums sums) {
          return List.of(sums.spans.encode(), sums.calls.encode());
        }

        @Override
        public void decode(List<SliceTable> tables, ServiceSums sums) {
          sums.spans.include(tables.get(RedTable.SPANS.index()));
          sums.calls.include(tables.get(RedTable.CALLS.index()));
        }
      };

  private final Cells spans = new Cells();
  private final Cells calls = new Cells();

  Cells cells(RedTable table) {
    return table == RedTable.SPANS ? spans : calls;
  }
}
