package io.heliograph.alertingruntime.detection.incident;

import io.heliograph.query.document.DocumentChanges;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Whether other servers score the same steps, and which of them writes what it finds and decides.
 *
 * @param epoch in which this server is that one; 0 while it is not
 * @param changes of documents that only that one may make
 */
public record Sharing(boolean isShared, LongSupplier epoch, DocumentChanges changes) {

  /** So that a decision is with all servers before its step, even while the log is slow. */
  private static final Duration NOTICE = Duration.ofMinutes(1);

  public boolean isHolder() {
    return epoch.getAsLong() != 0;
  }

  /**
   * The step from which a decision counts that is made now.
   *
   * @param nextUnixSeconds when the next step begins that this server will score
   * @param endUnixSeconds when the last complete one ended, which others may have scored
   */
  public long decidedFrom(long nextUnixSeconds, long endUnixSeconds) {
    return isShared
        ? Math.max(nextUnixSeconds, endUnixSeconds) + NOTICE.toSeconds()
        : nextUnixSeconds;
  }
}
