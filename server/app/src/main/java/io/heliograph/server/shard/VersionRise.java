package io.heliograph.server.shard;

import com.google.common.util.concurrent.Uninterruptibles;
import io.heliograph.base.shard.Shard;
import io.heliograph.cluster.Membership;
import io.heliograph.cluster.Peers;
import io.heliograph.documentstore.DocumentStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Raises the cluster version once all servers support it. It runs on each front server until then.
 * A second rise changes nothing, so no lease is needed. Thread-safe.
 *
 * <p>A server follows only the heartbeats of its own topic. Once that has no older server, the
 * other shards' topics are read for one round. A shard without a running server holds the version
 * back, because its release is unknown. The version rises in the front servers' topic, and {@link
 * ShardMaintenance} passes it on to the shards.
 *
 * <p>An older server can start between the check and the rise. It then stops at the frame of the
 * rise, before any frame that it could misread.
 */
public final class VersionRise implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(VersionRise.class);

  private static final Duration INTERVAL = Duration.ofSeconds(1);

  /** Reading a shard's heartbeats also reads all its new data, so it is repeated less often. */
  private static final Duration SHARDS_INTERVAL = Duration.ofSeconds(10);

  private final Sharding sharding;
  private final Membership membership;
  private final Thread thread = Thread.ofVirtual().name("cluster-version").unstarted(this::run);
  private volatile List<String> ofOtherShards = List.of();
  private volatile boolean isClosed;

  private VersionRise(Sharding sharding) {
    this.sharding = sharding;
    this.membership = sharding.dependencies().log().membership();
  }

  public static VersionRise start(Sharding sharding) {
    VersionRise rise = new VersionRise(sharding);
    rise.thread.start();
    return rise;
  }

  /** The servers of other shards that held back the version when their topics were last read. */
  public List<String> olderServers() {
    return membership.isUpgraded() ? List.of() : ofOtherShards;
  }

  private void run() {
    try {
      while (!isClosed
          && !membership.isUpgraded()
          && sharding
              .dependencies()
              .clock()
              .awaitNextRound(ofOtherShards.isEmpty() ? INTERVAL : SHARDS_INTERVAL)) {
        try {
          step();
        } catch (RuntimeException e) {
          // Outermost loop of the thread.
          LOG.warn("cannot check whether all servers are upgraded; retrying", e);
        }
      }
    } catch (InterruptedException e) {
      // Closing.
    }
  }

  private void step() throws InterruptedException {
    boolean isMapCurrent =
        sharding.mapError().isEmpty()
            && !sharding.dependencies().agents().behind().containsKey(DocumentStore.NAME);
    if (!isMapCurrent || !membership.olderServers().isEmpty()) {
      return;
    }
    ofOtherShards = readOtherShards();
    if (ofOtherShards.isEmpty() && membership.olderServers().isEmpty()) {
      // If Kafka rejects the frame, the next step appends another.
      var _ = sharding.dependencies().log().topic().append(membership.versionFrame());
    }
  }

  private List<String> readOtherShards() throws InterruptedException {
    List<Shard> shards = sharding.map().shards().stream().skip(1).toList();
    List<Future<Optional<List<String>>>> reads =
        ShardDiscovery.forEach(
            shards,
            shard -> Peers.olderServers(sharding.topics().heartbeats(shard.topic(), Peers.ROUND)));
    List<String> older = new ArrayList<>();
    for (int i = 0; i < shards.size(); i++) {
      Future<Optional<List<String>>> read = reads.get(i);
      List<String> unknown = List.of("the servers of shard " + shards.get(i).number());
      older.addAll(
          read.state() == Future.State.SUCCESS ? read.resultNow().orElse(unknown) : unknown);
    }
    return List.copyOf(older);
  }

  @Override
  public void close() {
    isClosed = true;
    thread.interrupt();
    Uninterruptibles.joinUninterruptibly(thread);
  }
}
