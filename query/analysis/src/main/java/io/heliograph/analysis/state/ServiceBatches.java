package io.heliograph.analysis.state;

import io.heliograph.base.file.CapacityExceededException;
import io.heliograph.base.tenant.ServiceId;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.tracestore.catalogue.ServiceBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * Reads as many services at a time as fit into a query's memory.
 *
 * <p>A day of a busy operation takes about 32 kB, so 8,000 operations need 256 MB. Their size is
 * unknown before the read, and each batch repeats the scan of the spans that rollups do not cover.
 * So all services are tried at once, and the batch is halved when it does not fit. With 600
 * services and 100 MB, the reads of 600 and of 300 fail, and four of 150 follow.
 */
final class ServiceBatches {

  /** The memory of one result, such as a state with its figures. */
  private static final int RESULT_BYTES = 1100;

  private ServiceBatches() {}

  /**
   * Returns the results of all batches.
   *
   * @param selected if it is all services, the last batch also has those that are not known yet
   * @param sizeMax the services of the first batch
   * @param reader must keep only its result, because its memory is released
   * @throws CapacityExceededException if a single service does not fit
   */
  static <T> List<T> read(
      StoredWork stored,
      ServiceBatch selected,
      int sizeMax,
      Function<ServiceBatch, List<T>> reader) {
    SearchBudget budget = stored.call().budget();
    List<String> names =
        (selected.isRest()
                ? stored.names().all().stream()
                    .filter(stored.call().scope().services()::contains)
                    .map(ServiceId::name)
                : selected.names().stream())
            .distinct()
            .sorted()
            .toList();
    List<T> results = new ArrayList<>();
    long reservedBytes = budget.reservedBytes();
    int size = Math.min(sizeMax, names.size());
    int start = 0;
    do {
      if (start > 0) {
        // Judging takes time even when the reads have stopped: a minute for 15,000 services.
        budget.checkTimeToFinish();
      }
      try {
        results.addAll(reader.apply(batch(names, start, size, selected.isRest())));
        start += size;
      } catch (CapacityExceededException e) {
        if (size <= 1) {
          throw e;
        }
        budget.forgetExceeded();
        size = Math.ceilDiv(Math.min(size, names.size() - start), 2);
      } finally {
        budget.releaseAbove(reservedBytes);
      }
      budget.reserve((long) RESULT_BYTES * results.size());
    } while (start < names.size());
    return results;
  }

  private static ServiceBatch batch(List<String> names, int start, int size, boolean withRest) {
    return start + size < names.size() || !withRest
        ? new ServiceBatch(
            Set.copyOf(names.subList(start, Math.min(start + size, names.size()))), false)
        : new ServiceBatch(Set.copyOf(names.subList(0, start)), true);
  }
}
