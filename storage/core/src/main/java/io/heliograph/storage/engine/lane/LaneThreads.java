package io.heliograph.storage.engine.lane;

import com.google.common.util.concurrent.MoreExecutors;
import java.util.concurrent.Executor;

/**
 * Provides the executors for a store's lanes. Each executor runs its tasks sequentially and in
 * order; different executors may run concurrently.
 */
public interface LaneThreads {

  /** Creates the executor on which a lane adds rows, and writes and commits pages. */
  Executor newIndexing();

  /** Creates the executor on which a lane seals, rewrites and deletes partitions. */
  Executor newMaintenance();

  /** Runs all lanes on the consumer thread, with one shared maintenance executor. */
  static LaneThreads ofConsumer(Executor maintenance) {
    return new LaneThreads() {
      @Override
      public Executor newIndexing() {
        return Runnable::run;
      }

      @Override
      public Executor newMaintenance() {
        return maintenance;
      }
    };
  }

  /** Runs any number of lanes on two shared thread pools. */
  static LaneThreads ofPools(Executor indexing, Executor maintenance) {
    return new LaneThreads() {
      @Override
      public Executor newIndexing() {
        return MoreExecutors.newSequentialExecutor(indexing);
      }

      @Override
      public Executor newMaintenance() {
        return MoreExecutors.newSequentialExecutor(maintenance);
      }
    };
  }
}
