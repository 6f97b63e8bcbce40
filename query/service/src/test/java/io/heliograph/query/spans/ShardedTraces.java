package io.heliograph.query.spans;

import io.heliograph.api.v1.TraceServiceGrpc.TraceServiceBlockingStub;
import io.heliograph.base.shard.Periods;
import io.heliograph.base.shard.ShardKeys;
import io.heliograph.base.shard.ShardMap;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.QueryFixture;
import io.heliograph.query.ShardedFixture;
import io.heliograph.query.traceql.OtlpSpans;
import io.heliograph.traceql.reference.ReferenceSpan;
import io.heliograph.tracestore.span.TraceId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/** One server and a sharded cluster that get the same spans. */
final class ShardedTraces implements AutoCloseable {

  final QueryFixture single;
  final ShardedFixture cluster;
  final TraceServiceBlockingStub expected;
  final TraceServiceBlockingStub actual;

  private ShardMap map;

  /**
   * @param receiving the shards of the first period
   */
  ShardedTraces(Path directory, int shardCount, List<Integer> receiving) throws IOException {
    single = new QueryFixture(Files.createDirectory(directory.resolve("single")));
    cluster = new ShardedFixture(Files.createDirectory(directory.resolve("cluster")), shardCount);
    expected = single.stub(TraceServiceBlockingStub.class);
    actual = cluster.front().stub(TraceServiceBlockingStub.class);
    map = ShardMap.of(1, ShardMap.ofCount(shardCount).shards(), receiving);
    cluster.map(map);
  }

  /** Starts a period. */
  void change(List<Integer> receiving) {
    use(map.spans().then(map.version(), receiving));
  }

  /** Removes all periods but the last, as retention does. */
  void prune() {
    use(Periods.of(map.spans().all().getLast().shards()));
  }

  private void use(Periods spans) {
    map = new ShardMap(map.version() + 1, map.shards(), spans, map.logs(), map.points());
    cluster.map(map);
  }

  /** The shard that receives a trace's spans now. */
  int home(String traceId) {
    TraceId id = TraceId.ofHex(traceId);
    return map.spans().all().getLast().home(ShardKeys.ofTrace(id.high(), id.low()));
  }

  void send(List<ReferenceSpan> spans) {
    if (!spans.isEmpty()) {
      single.send(Signal.TRACES, QueryFixture.TENANT, OtlpSpans.request(spans));
    }
    spans.stream()
        .collect(Collectors.groupingBy(span -> home(span.traceId())))
        .forEach((shard, part) ->
            cluster.send(shard, Signal.TRACES, QueryFixture.TENANT, OtlpSpans.request(part)));
    advance(Duration.ZERO);
  }

  /** Makes all spans visible; idle traces move to pages. */
  void advance(Duration time) {
    single.clock.advance(time);
    cluster.advance(time);
    single.tick();
    cluster.tick();
  }

  @Override
  public void close() {
    cluster.close();
    single.close();
  }
}
