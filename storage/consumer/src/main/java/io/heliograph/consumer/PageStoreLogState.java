package io.heliograph.consumer;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.warning.Warning;
import io.heliograph.ingestlog.ConsumerLogState;
import io.heliograph.ingestlog.retry.RetryFilter;
import io.heliograph.storage.Retention;
import io.heliograph.storage.engine.ConsumerState;
import io.heliograph.storage.search.TimeRange;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The log state that a page store commits: its missing frames, its pending deletions and the
 * digests of recent requests. Confined to the consumer's thread, except for {@link #missing}.
 */
final class PageStoreLogState implements ConsumerState {

  private volatile ConsumerLogState log = new ConsumerLogState();
  private final List<PendingDeletion> deletions = new ArrayList<>();
  private final RetryFilter retries;

  /** The longest retention of any tenant; zero if any tenant keeps its rows forever. */
  private volatile Duration longestAge = Duration.ZERO;

  PageStoreLogState(Path directory) {
    retries = new RetryFilter(directory);
  }

  /** Hides the gaps whose period has expired for all tenants. */
  void reportGapsWithin(Retention retention) {
    longestAge = retention.longestAge();
  }

  /** The committed log state, plus the changes since. */
  ConsumerLogState log() {
    return log;
  }

  /** The pending deletions in log order, as a mutable list. */
  List<PendingDeletion> deletions() {
    return deletions;
  }

  /** The filter for retried requests. */
  RetryFilter retries() {
    return retries;
  }

  @Override
  public void restore(byte[] committed) {
    deletions.clear();
    if (committed.length == 0) {
      log = new ConsumerLogState();
      retries.restore(committed);
      return;
    }
    ByteInput in = new ByteInput(committed);
    log = ConsumerLogState.decode(in);
    for (int remaining = in.count(); remaining > 0; remaining--) {
      deletions.add(PendingDeletion.decode(in));
    }
    retries.restore(in.bytes(in.remaining()));
  }

  @Override
  public byte[] encode() {
    ByteOutput out = new ByteOutput(256);
    log.encode(out);
    out.varint(deletions.size());
    deletions.forEach(deletion -> deletion.encode(out));
    out.bytes(retries.encode());
    return out.toByteArray();
  }

  @Override
  public List<Warning> missing(TimeRange range) {
    // Filter by age here: forget() is never called if the store has no partition to drop.
    return log.missing(range.startUnixNanos(), range.endUnixNanos(), longestAge);
  }

  @Override
  public void forget(long beforeUnixNanos) {
    log.forget(beforeUnixNanos);
  }
}
