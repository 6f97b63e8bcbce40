package io.heliograph.archive;

import com.google.common.collect.ImmutableMap;
import io.heliograph.base.blocker.Blocker;
import io.heliograph.base.blocker.Remedy;
import io.heliograph.base.file.FileErrors;
import io.heliograph.base.file.StorageException;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the current errors by task. Logs when a task starts failing and when it recovers.
 * Thread-safe.
 */
final class TaskErrors {

  private static final Logger LOG = LoggerFactory.getLogger(TaskErrors.class);

  private final Map<String, Blocker> byKind = new ConcurrentSkipListMap<>();

  /** A task that may fail and is retried later. */
  interface Work {
    void run() throws IOException, InterruptedException;
  }

  /**
   * Runs a task and returns whether it succeeded.
   *
   * @param remedy ends a failure of this task, unless the archive belongs to another server
   */
  boolean attempt(String kind, Remedy remedy, Work work) throws InterruptedException {
    try {
      work.run();
    } catch (IOException | RuntimeException e) {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      boolean isBug = e instanceof RuntimeException && !(e instanceof StorageException);
      String message = e instanceof FileSystemException ? FileErrors.describe(e) : e.getMessage();
      String reason = isBug ? e.toString() : message;
      Remedy action =
          e instanceof Timelines.ForeignArchiveException ? Remedy.LEAVE_ARCHIVE : remedy;
      if (byKind.put(kind, new Blocker(String.valueOf(reason), action)) == null) {
        LOG.atWarn()
            .addKeyValue("work", kind)
            .addKeyValue("why", reason)
            .setCause(isBug ? e : null)
            .log("archiving failed; it will be retried");
      }
      return false;
    }
    if (byKind.remove(kind) != null) {
      LOG.atInfo().addKeyValue("work", kind).log("archiving recovered");
    }
    return true;
  }

  Map<String, Blocker> now() {
    return ImmutableMap.copyOf(byKind);
  }
}
