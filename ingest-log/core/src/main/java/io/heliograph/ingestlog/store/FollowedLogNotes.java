package io.heliograph.ingestlog.store;

import io.heliograph.ingestlog.FollowedLog;
import io.heliograph.storage.Retention;
import io.heliograph.storage.encoding.ByteInput;
import io.heliograph.storage.encoding.ByteOutput;
import io.heliograph.storage.engine.LogNotes;
import io.heliograph.storage.search.TimeRange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * The notes on its log that a page store commits: which frames it lacks, and which deletions it has
 * not yet carried out. Confined to the consumer's thread, but for {@link #missing}.
 */
final class FollowedLogNotes implements LogNotes {

  private volatile FollowedLog log = new FollowedLog();
  private final List<NotedDeletion> deletions = new ArrayList<>();

  /** The longest retention of any tenant; zero if one keeps its rows for ever. */
  private final Duration longestAge;

  FollowedLogNotes(Retention retention) {
    List<Duration> ages = new ArrayList<>(retention.tenantAges().values());
    ages.add(retention.age());
    this.longestAge = ages.contains(Duration.ZERO) ? Duration.ZERO : Collections.max(ages);
  }

  /** The log as it was committed, and what was noted since. */
  FollowedLog log() {
    return log;
  }

  /** The pending deletions, in the order of the log; may be changed. */
  List<NotedDeletion> deletions() {
    return deletions;
  }

  @Override
  public void restore(byte[] committed) {
    deletions.clear();
    if (committed.length == 0) {
      log = new FollowedLog();
      return;
    }
    ByteInput in = new ByteInput(committed);
    log = FollowedLog.decode(in);
    for (int left = in.count(); left > 0; left--) {
      deletions.add(NotedDeletion.decode(in));
    }
  }

  @Override
  public byte[] encode() {
    ByteOutput out = new ByteOutput(256);
    log.encode(out);
    out.varint(deletions.size());
    deletions.forEach(deletion -> deletion.encode(out));
    return out.toByteArray();
  }

  @Override
  public List<String> missing(TimeRange range) {
    // A store without a partition to drop is never told to forget.
    return log.missing(range.startUnixNanos(), range.endUnixNanos(), longestAge);
  }

  @Override
  public void forget(long beforeUnixNanos) {
    log.forget(beforeUnixNanos);
  }
}
