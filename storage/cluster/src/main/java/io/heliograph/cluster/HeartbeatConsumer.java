package io.heliograph.cluster;

import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.CheckedFile;
import io.heliograph.base.log.LogPosition;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.ingestlog.LogConsumer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * Applies the heartbeats in the log, and records when they arrived. Confined to the consumer's
 * thread, except for methods not declared by {@link LogConsumer}.
 */
final class HeartbeatConsumer implements LogConsumer {

  private static final CheckedFile FORMAT = new CheckedFile("HGRO", 1);
  private static final long CHECKPOINT_NANOS = Duration.ofSeconds(10).toNanos();

  /** Five heartbeat intervals. */
  private static final long SILENT_NANOS = Duration.ofSeconds(10).toNanos();

  record Checkpoint(long offset, HeartbeatHistory history) {}

  private final Path file;
  private final StoredVersion version;
  private final LongSupplier nanoTime;

  /** Heartbeats below this offset predate this startup, even if they were read recently. */
  private final long liveOffset;

  /** The time at which each server's last heartbeat was read, by server name. */
  private final Map<String, Long> lastHeartbeatNanos = new ConcurrentHashMap<>();

  private volatile HeartbeatHistory history;
  private volatile long checkpointedOffset;
  private volatile long leaseChangedNanos;
  private long checkpointNanos;

  HeartbeatConsumer(Path file, StoredVersion version, IngestLog log, LongSupplier nanoTime) {
    Checkpoint last =
        read(file).orElseGet(() -> new Checkpoint(log.startOffset(0), HeartbeatHistory.EMPTY));
    this.file = file;
    this.version = version;
    this.nanoTime = nanoTime;
    this.liveOffset = log.endOffset(0);
    this.history = last.history();
    this.checkpointedOffset = last.offset();
    this.leaseChangedNanos = nanoTime.getAsLong();
    this.checkpointNanos = leaseChangedNanos;
  }

  static Optional<Checkpoint> read(Path file) {
    return FORMAT.read(file, in -> new Checkpoint(in.varint(), HeartbeatHistory.decode(in)));
  }

  @Override
  public String name() {
    return "cluster";
  }

  @Override
  public Set<FrameKind> kinds() {
    return Set.of(FrameKind.HEARTBEAT);
  }

  @Override
  public long checkpointedOffset(int partition) {
    return checkpointedOffset;
  }

  @Override
  public long passedOffset(int partition) {
    return checkpointedOffset;
  }

  @Override
  public void apply(IngestFrame frame, LogPosition position) {
    version.saw(frame.formatVersion());
    Heartbeat.of(frame)
        .ifPresent(beat -> applyHeartbeat(beat, position.offset(), frame.receivedUnixNanos()));
  }

  private synchronized void applyHeartbeat(Heartbeat beat, long offset, long unixNanos) {
    HeartbeatHistory next = history.after(beat, offset, unixNanos, this::hasRecentHeartbeat);
    if (offset >= liveOffset) {
      lastHeartbeatNanos.put(beat.report().identity().name(), nanoTime.getAsLong());
      lastHeartbeatNanos.keySet().retainAll(next.servers().keySet());
    }
    if (next.lease().changedOffset() == offset) {
      leaseChangedNanos = nanoTime.getAsLong();
    }
    history = next;
  }

  @Override
  public void tick(int partition, long appliedOffset) {
    if (nanoTime.getAsLong() - checkpointNanos >= CHECKPOINT_NANOS) {
      checkpoint(partition, appliedOffset);
    }
  }

  @Override
  public void checkpoint(int partition, long appliedOffset) {
    version.save();
    if (appliedOffset > checkpointedOffset) {
      ByteOutput out = new ByteOutput(1024);
      out.varint(appliedOffset);
      history.encode(out);
      FORMAT.write(file, out);
      checkpointedOffset = appliedOffset;
    }
    checkpointNanos = nanoTime.getAsLong();
  }

  int version() {
    return version.get();
  }

  HeartbeatHistory history() {
    return history;
  }

  /** The time since this server last saw the lease claimed, renewed or released. */
  Duration leaseSilence() {
    return Duration.ofNanos(nanoTime.getAsLong() - leaseChangedNanos);
  }

  /**
   * The members, sorted by name. Synchronized, because a server's first heartbeat since startup
   * must not mark its entry from the roster file as running: that entry has no details.
   */
  synchronized List<Member> members() {
    return history.servers().values().stream()
        .map(latest ->
            new Member(
                latest.beat().report(),
                latest.unixNanos(),
                stateOf(latest.beat()),
                latest.beat().details()))
        .toList();
  }

  /** The wall clocks of the live servers, by name: the last heartbeat's time plus its age. */
  Map<String, Long> clocks() {
    Map<String, Long> clocks = new HashMap<>();
    long now = nanoTime.getAsLong();
    history
        .servers()
        .forEach((name, last) -> {
          Long receivedNanos = lastHeartbeatNanos.get(name);
          if (receivedNanos != null
              && !last.beat().isLast()
              && now - receivedNanos <= SILENT_NANOS) {
            clocks.put(name, last.unixNanos() + now - receivedNanos);
          }
        });
    return clocks;
  }

  private boolean hasRecentHeartbeat(String name) {
    Long receivedNanos = lastHeartbeatNanos.get(name);
    return receivedNanos != null && nanoTime.getAsLong() - receivedNanos <= SILENT_NANOS;
  }

  private Member.State stateOf(Heartbeat last) {
    if (last.isLast()) {
      return Member.State.STOPPED;
    }
    if (!hasRecentHeartbeat(last.report().identity().name())) {
      return Member.State.SILENT;
    }
    return last.report().isReady() ? Member.State.READY : Member.State.BEHIND;
  }
}
