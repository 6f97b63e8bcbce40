package io.heliograph.cluster;

import com.google.common.collect.Sets;
import io.heliograph.base.file.StorageException;
import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.ingestlog.AgentState;
import io.heliograph.ingestlog.Checkpoints;
import io.heliograph.ingestlog.ConsumerAgent;
import io.heliograph.ingestlog.ForwardingLog;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.ingestlog.LogReader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The membership list and the lease, as of the heartbeats that this server has read. Thread-safe.
 */
public final class MemberList implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(MemberList.class);

  private final IngestLog log;
  private final HeartbeatConsumer consumer;
  private final ConsumerAgent agent;

  private MemberList(IngestLog log, HeartbeatConsumer consumer, ConsumerAgent agent) {
    this.log = log;
    this.consumer = consumer;
    this.agent = agent;
  }

  /**
   * Starts reading heartbeats from the checkpoint in {@code file}.
   *
   * @param nanoTime monotonic clock
   * @throws StorageException if the file can't be read
   */
  public static MemberList follow(
      IngestLog log, Path file, StoredVersion version, LongSupplier nanoTime) {
    HeartbeatConsumer consumer = new HeartbeatConsumer(file, version, log, nanoTime);
    return new MemberList(
        log,
        consumer,
        ConsumerAgent.start(
            log, 0, consumer, new Checkpoints(log), ConsumerAgent.Options.DEFAULT, nanoTime));
  }

  /**
   * Verifies a roster file, if it exists.
   *
   * @throws StorageException if the file is corrupt
   */
  public static void verify(Path file) {
    var _ = HeartbeatConsumer.read(file);
  }

  /**
   * A view of the log for stores: a leader's frame appears as an ordinary frame, or is skipped if
   * its epoch was superseded. Close its readers before the member list.
   */
  public IngestLog fencedLog() {
    return new ForwardingLog(log) {
      @Override
      public LogReader openReader(int partition, long fromOffset, Set<FrameKind> kinds) {
        Set<FrameKind> read = Sets.union(kinds, Set.of(FrameKind.FENCED));
        return new FencedReader(
            log.openReader(partition, fromOffset, read), kinds, MemberList.this);
      }
    };
  }

  /** The members, sorted by name. */
  List<Member> members() {
    return consumer.members();
  }

  /** The other servers that store telemetry, as of their last heartbeat. */
  List<Member> replicasExcept(String name) {
    return members().stream()
        .filter(member -> !member.isReceiver() && !member.name().equals(name))
        .toList();
  }

  /** The wall clocks of the other running servers, in nanoseconds since the epoch. */
  public List<Long> clocksExcept(String name) {
    Map<String, Long> clocks = consumer.clocks();
    clocks.remove(name);
    return List.copyOf(clocks.values());
  }

  /** The cluster version. */
  public int version() {
    return consumer.version();
  }

  public LeaseState lease() {
    return consumer.history().lease();
  }

  IngestLog log() {
    return log;
  }

  /** Every heartbeat below this offset has been read. */
  long appliedOffset() {
    return agent.appliedOffset();
  }

  Duration leaseSilence() {
    return consumer.leaseSilence();
  }

  /** Whether no later epoch had begun at an offset that {@link #awaitApplied} has reached. */
  boolean wasCurrent(long epoch, long offset) {
    return consumer.history().wasCurrent(epoch, offset);
  }

  /**
   * Waits until every heartbeat below {@code endOffset} has been read.
   *
   * @throws StorageUnavailableException if the heartbeat consumer has failed
   */
  boolean awaitApplied(long endOffset, Duration timeout) throws InterruptedException {
    if (agent.appliedOffset() >= endOffset || agent.awaitApplied(endOffset, timeout)) {
      return true;
    }
    if (agent.state() instanceof AgentState.Failed failed) {
      throw new StorageUnavailableException("cannot read heartbeats", failed.cause());
    }
    return false;
  }

  @Override
  public void close() {
    agent.close();
    try {
      consumer.checkpoint(0, agent.appliedOffset());
    } catch (StorageUnavailableException e) {
      LOG.warn("cannot checkpoint cluster membership; heartbeats will be replayed at startup", e);
    }
  }
}
