package io.heliograph.receiver.prometheus;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.receiver.ha.Election;
import io.heliograph.receiver.ha.Elections;
import io.heliograph.receiver.ha.HaTracker;
import io.heliograph.receiver.ha.HeldRequest;
import io.heliograph.receiver.ingest.InFlightBytes;
import io.heliograph.receiver.ingest.IngestOutcome;
import io.heliograph.receiver.ingest.PointTimes;
import io.heliograph.receiver.ingest.RequestBuffer;
import io.heliograph.receiver.ingest.RetryLaterException;
import io.heliograph.testkit.prometheus.PrometheusSeries;
import io.heliograph.testkit.prometheus.RemoteWrite;
import io.heliograph.wire.Slice;
import io.heliograph.wire.metric.LostSamples;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Servers that share their elections and announcements, with a failover timeout of 15 s. */
final class ReplicaServers implements Elections {

  static final long START = 1_700_000_000_000L;
  static final IngestOutcome ACCEPTED = new IngestOutcome.Accepted(1, 0, "");
  static final IngestOutcome REJECTED = new IngestOutcome.Rejected("", Duration.ZERO);

  /** A stored sample or exemplar. */
  record Stored(String metric, long unixMillis, double value) {}

  final Map<String, Election> elections = new HashMap<>();
  final List<Stored> stored = new ArrayList<>();
  final List<LostSamples> reported = new ArrayList<>();

  /** Applies to the servers that are added afterwards. */
  boolean hasPeers = true;

  private final List<HaTracker> servers = new ArrayList<>();

  HaTracker add(long heldBytes, long seriesBytes) {
    servers.add(
        new HaTracker(
            new HaTracker.Config(
                "replica", List.of("cluster"), Duration.ofSeconds(15), heldBytes, seriesBytes),
            this,
            hasPeers));
    return servers.getLast();
  }

  /**
   * Returns the notice for the ingest feed.
   *
   * @param scope a team, which owns the services that start with its name; empty for all services
   */
  String send(
      HaTracker server,
      String scope,
      long now,
      List<PrometheusSeries> series,
      IngestOutcome outcome)
      throws IOException {
    byte[] body = RemoteWrite.version2(series);
    ServiceScope services =
        scope.isEmpty() ? ServiceScope.ALL : ServiceScope.of(List.of(scope), List.of(scope + "*"));
    ElectedReplicas replicas = new ElectedReplicas(server, "shop", services, now);
    try (RequestBuffer target = new RequestBuffer(new InFlightBytes(Long.MAX_VALUE), 1 << 20)) {
      var _ =
          new RemoteWriteExport(
                  RemoteWriteVersion.V2,
                  new TenantScope("shop", services),
                  new MetricFamilies(),
                  PointTimes.ALL,
                  replicas,
                  1 << 20)
              .translate(new Slice().wrap(body, 0, body.length), target);
      replicas.complete(outcome);
      if (outcome.equals(ACCEPTED)) {
        store(target);
      }
    }
    return replicas.notice();
  }

  /** Stores the released samples that have joined no request, if the outcome allows it. */
  void storeHeld(HaTracker server, long now, boolean isStopping, IngestOutcome outcome) {
    HaTracker.Output output =
        new HaTracker.Output() {
          @Override
          public IngestOutcome store(String tenant, HeldRequest held) {
            try (RequestBuffer target =
                new RequestBuffer(new InFlightBytes(Long.MAX_VALUE), 1 << 20)) {
              RemoteWriteExport.translateHeld(
                  RemoteWriteVersion.V2,
                  new TenantScope(tenant, held.scope()),
                  new MetricFamilies(),
                  held.body().message(),
                  target,
                  new ElectedReplicas.Released(server.newLabels(), held));
              if (outcome.equals(ACCEPTED)) {
                ReplicaServers.this.store(target);
              }
              return outcome;
            } catch (IOException e) {
              throw new UncheckedIOException(e);
            }
          }

          @Override
          public boolean report(String tenant, LostSamples lost) {
            return reported.add(lost);
          }
        };
    server.storeHeld(output, now, isStopping);
  }

  private void store(RequestBuffer request) throws IOException {
    MetricsData.parser()
        .parseFrom(request.bytes(), 0, request.length())
        .getResourceMetricsList()
        .forEach(resource -> resource.getScopeMetrics(0).getMetricsList().forEach(this::store));
  }

  private void store(Metric metric) {
    for (NumberDataPoint point : metric.getGauge().getDataPointsList()) {
      assertThat(point.getAttributesList()).noneMatch(label -> label.getKey().equals("replica"));
      double value =
          point.getExemplarsCount() > 0 ? point.getExemplars(0).getAsDouble() : point.getAsDouble();
      stored.add(new Stored(metric.getName(), point.getTimeUnixNano() / 1_000_000, value));
    }
  }

  void publish(HaTracker server, long now) throws RetryLaterException {
    server.publish(now);
    announce(server, now);
  }

  /** Delivers a server's announcements to its peers. */
  void announce(HaTracker server, long now) {
    for (ByteOutput next = server.nextAnnouncement();
        next != null;
        next = server.nextAnnouncement()) {
      for (HaTracker other : servers) {
        if (!other.equals(server) && hasPeers) {
          other.announced(new ByteInput(next.toByteArray()), now);
        }
      }
    }
  }

  @Override
  public Election read(String name) {
    return elections.getOrDefault(name, Election.NONE);
  }

  @Override
  public void update(String name, UnaryOperator<Election> change) {
    elections.put(name, change.apply(read(name)));
  }

  @Override
  public void updateAll(Map<String, UnaryOperator<Election>> changes) {
    changes.forEach(this::update);
  }

  @Override
  public void expire(long unixMillis) {
    elections.values().removeIf(election -> election.seenMillis() < unixMillis);
  }
}
