package io.heliograph.server.differential;

import com.google.protobuf.Message;
import io.heliograph.base.limit.SeriesRoom;
import io.heliograph.base.limit.SeriesVerdict;
import io.heliograph.base.shard.ShardMap;
import io.heliograph.ingestlog.AppendResult;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.query.QueryFixture;
import io.heliograph.receiver.routing.SeriesAdmission;
import io.heliograph.receiver.routing.ShardRouter;
import io.heliograph.server.differential.SimulatedLogs.Export;
import io.heliograph.testkit.VirtualClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Exporters that retry until a request is acknowledged, through routers whose maps may be stale.
 */
final class SimulatedExporters {

  /** The ages of the routers' maps. The oldest has missed the start of a period of points. */
  private static final List<Duration> MAP_AGES =
      List.of(Duration.ZERO, Duration.ofMinutes(9), Duration.ofMinutes(100));

  /** Above this age a server rejects points. */
  private static final Duration MAP_AGE_MAX = Duration.ofMinutes(10);

  private final SplittableRandom random;
  private final VirtualClock clock;
  private final SimulatedLogs logs;
  private final Consumer<Message> onAcknowledged;
  private final List<ShardRouter> routers = new ArrayList<>();
  private final List<Message> unacknowledged = new ArrayList<>();

  /**
   * @param maps the shard maps, keyed by the time at which they were written, beginning before the
   *     simulation
   */
  SimulatedExporters(
      SplittableRandom random,
      VirtualClock clock,
      SimulatedLogs logs,
      NavigableMap<Long, ShardMap> maps,
      Consumer<Message> onAcknowledged) {
    this.random = random;
    this.clock = clock;
    this.logs = logs;
    this.onAcknowledged = onAcknowledged;
    for (Duration age : MAP_AGES) {
      routers.add(
          new ShardRouter(
              logs.shardZero(),
              () ->
                  maps.headMap(clock.unixNanos() - age.toNanos(), true).sequencedValues().getLast(),
              shard -> logs.writer(shard.number()),
              () -> age.compareTo(MAP_AGE_MAX) > 0,
              logs::later,
              new SeriesAdmission(new UnlimitedStores(), () -> 1)));
    }
  }

  /** Sends new requests and those that have failed so far, once each. */
  void send(List<Message> requests) {
    List<Message> due = new ArrayList<>(unacknowledged);
    due.addAll(requests);
    unacknowledged.clear();
    for (Message request : due) {
      routers
          .get(random.nextInt(routers.size()))
          .append(
              frame(request),
              result -> {
                if (result instanceof AppendResult.Rejected) {
                  unacknowledged.add(request);
                } else {
                  onAcknowledged.accept(request);
                }
              });
    }
    logs.runPending();
  }

  boolean isDone() {
    return unacknowledged.isEmpty();
  }

  private static final class UnlimitedStores implements SeriesAdmission.Stores {
    @Override
    public SeriesRoom room(int shard) {
      return new SeriesRoom(
          Long.MAX_VALUE, Integer.MAX_VALUE, Map.of(SeriesRoom.OTHER_TENANTS, Long.MAX_VALUE));
    }

    @Override
    public CompletableFuture<SeriesVerdict> verdict(int shard, long offset) {
      throw new AssertionError("every frame has room");
    }
  }

  private IngestFrame frame(Message request) {
    byte[] payload = request.toByteArray();
    return new IngestFrame(
        Export.of(request).signal(),
        QueryFixture.TENANT,
        clock.unixNanos(),
        IngestFrame.OTLP_PROTOBUF,
        payload,
        0,
        payload.length);
  }
}
