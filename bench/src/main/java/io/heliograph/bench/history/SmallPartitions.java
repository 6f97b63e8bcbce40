package io.heliograph.bench.history;

import static com.google.common.base.Preconditions.checkState;

import io.heliograph.bench.data.History;
import io.heliograph.consumer.PageStoreConsumer;
import io.heliograph.storage.remote.SealedStore;
import io.heliograph.storage.remote.SealedUnit;
import io.heliograph.testkit.fs.FaultFileSystem;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;

/**
 * Turns each pass of a history into an evicted partition.
 *
 * @param lastUnixNanos the receive time of the last pass
 * @param interval the time between passes, which must end a partition
 * @param stores opens a store in a directory
 */
record SmallPartitions(
    History history,
    int passRequests,
    long lastUnixNanos,
    Duration interval,
    Function<Path, PageStoreConsumer<?>> stores) {

  /** The partitions built per in-memory store. On disk, each would need twenty fsyncs. */
  private static final int BATCH = 50;

  /** The writer threads mostly wait for the disk. */
  private static final int WRITERS = 16;

  void addTo(Archived archived) throws IOException, InterruptedException {
    List<Callable<Integer>> batches = new ArrayList<>();
    for (int from = 0; from < history.size(); from += BATCH * passRequests) {
      int first = from;
      int end = Math.min(history.size(), from + BATCH * passRequests);
      batches.add(() -> add(archived, first, end));
    }
    try (ExecutorService writers = Executors.newFixedThreadPool(WRITERS)) {
      int created = 0;
      for (Future<Integer> batch : writers.invokeAll(batches)) {
        created += batch.get();
      }
      checkState(
          created == history.size() / passRequests,
          "partitions: %s (expected: one a pass)",
          created);
    } catch (ExecutionException e) {
      throw new IOException("cannot make the partitions", e);
    }
  }

  private int add(Archived archived, int first, int end) throws IOException {
    Path directory = FaultFileSystem.create().path("/store");
    try (PageStoreConsumer<?> store = stores.apply(directory)) {
      for (int index = first; index < end; index++) {
        long passesLeft = (history.size() - 1L - index) / passRequests;
        Archived.apply(store, history, index, lastUnixNanos - passesLeft * interval.toNanos());
      }
      Archived.seal(store, end, lastUnixNanos + interval.toNanos());
      SealedStore units = store.store().sealedStore();
      for (SealedUnit unit : units.sealed()) {
        archived.add(history.signal(), Archived.pack(units, unit, directory));
      }
      return units.sealed().size();
    }
  }
}
