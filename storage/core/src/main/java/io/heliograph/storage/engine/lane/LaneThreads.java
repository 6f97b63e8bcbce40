package io.heliograph.storage.engine.lane;

import com.google.common.util.concurrent.MoreExecutors;
import java.util.concurrent.Executor;

/**
 * Where the lanes of a store work. Each executor that is given out runs its tasks in order, one
 * after the other; different ones may run at the same time.
 */
public interface LaneThreads {

  /** For a lane to add rows, and to cut and commit pages. */
  Executor newIndexing();

  /** For a lane to seal partitions, to write them anew and to delete them. */
  Executor newMaintenance();

  /** Lanes that take turns on the consumer's thread, and have one executor for all maintenance. */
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

  /** Lanes that share the threads of two pools, however many there are of either. */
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
