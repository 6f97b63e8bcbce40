package io.heliograph.receiver.prometheus;

import io.heliograph.receiver.ha.Election;
import io.heliograph.receiver.ha.HaCluster;
import io.heliograph.receiver.ha.HaLabels;
import io.heliograph.receiver.ha.HaTracker;
import io.heliograph.receiver.ha.HeldRequest;
import io.heliograph.receiver.ha.ScrapeTimes;
import io.heliograph.receiver.ingest.IngestOutcome;
import io.heliograph.receiver.ingest.RetryLaterException;
import io.heliograph.receiver.translation.LabelSet;
import io.heliograph.wire.Slice;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Stores the samples of elected replicas without their replica label, and holds those of standby
 * replicas. After a failover, held samples join the replica's next requests, and so pass the same
 * limits and redaction. Used by one thread at a time.
 */
final class ElectedReplicas implements ReplicaHandling {

  private final HaTracker tracker;
  private final HaLabels labels;
  private final String tenant;
  private final String scope;
  private final long nowMillis;

  /** A federating Prometheus sends the series of several replicas. */
  private final Map<HaLabels.Sender, Replica> replicas = new HashMap<>();

  private @Nullable Replica current;
  private boolean hasUntracked;
  private long skipped;

  /**
   * @param scope see {@link HaTracker#cluster}
   */
  ElectedReplicas(HaTracker tracker, String tenant, String scope, long nowMillis) {
    this.tracker = tracker;
    this.labels = tracker.newLabels();
    this.tenant = tenant;
    this.scope = scope;
    this.nowMillis = nowMillis;
  }

  @Override
  public boolean needsLabels() {
    return true;
  }

  @Override
  public void begin(LabelSet series) throws RetryLaterException {
    Optional<HaLabels.Sender> sender = labels.senderOf(series);
    current = sender.isPresent() ? replica(sender.get()) : null;
    if (current != null) {
      current.beginOwn(series);
    }
  }

  private @Nullable Replica replica(HaLabels.Sender sender) throws RetryLaterException {
    if (!replicas.containsKey(sender)) {
      Optional<HaCluster> cluster = tracker.cluster(tenant, scope, sender, nowMillis);
      hasUntracked |= cluster.isEmpty();
      if (cluster.isPresent()) {
        replicas.put(sender, new Replica(sender, cluster.get()));
      }
    }
    return replicas.get(sender);
  }

  @Override
  public boolean keeps(SampleTime time) {
    boolean isKept = current == null || current.keepsOwn(time.unixMillis());
    skipped += isKept ? 0 : 1;
    return isKept;
  }

  @Override
  public void finish(RemoteWriteVersion version, Slice message, Output output) throws IOException {
    List<Replica> ahead = new ArrayList<>();
    for (Replica replica : replicas.values()) {
      if (replica.isElected) {
        replica.addHeld(output);
      } else if (replica.election.stored().precedes(replica.times())) {
        ahead.add(replica);
      }
    }
    if (!ahead.isEmpty()) {
      HeldRequest.Body body = HeldRequest.Body.of(version.name(), message);
      int shareBytes = HeldRequest.OVERHEAD_BYTES + body.compressed().length / ahead.size();
      for (Replica replica : ahead) {
        replica.cluster.hold(
            new HeldRequest(
                replica.sender.replica(), replica.times(), nowMillis, body, shareBytes));
      }
    }
  }

  @Override
  public void complete(IngestOutcome outcome) {
    for (Replica replica : replicas.values()) {
      // A held request that is too large must not fail all later ones.
      if (outcome instanceof IngestOutcome.Rejected || outcome instanceof IngestOutcome.Limited) {
        replica.added.forEach(replica.cluster::putBack);
      } else if (outcome instanceof IngestOutcome.Accepted && replica.isElected) {
        replica.cluster.observe(replica.election, replica.times(), nowMillis);
      }
    }
  }

  @Override
  public String notice() {
    if (hasUntracked) {
      return "too many Prometheus clusters, so some series keep their replica label and count twice; check metrics.ha-cluster-labels";
    }
    return skipped == 0
        ? ""
        : "deduplicated " + skipped + " samples that another Prometheus replica provides";
  }

  /** One sender of the request. As a filter, it selects that sender's samples in a held request. */
  private final class Replica implements SampleFilter {
    private final HaLabels.Sender sender;
    private final HaCluster cluster;
    private final Election election;
    private final boolean isElected;
    private final List<HeldRequest> added = new ArrayList<>();
    private final long[] newestMillis = new long[ScrapeTimes.BUCKETS];
    private int bucket;
    private boolean isOwnSeries;

    Replica(HaLabels.Sender sender, HaCluster cluster) throws RetryLaterException {
      this.sender = sender;
      this.cluster = cluster;
      this.election = cluster.elect(sender.replica(), nowMillis);
      this.isElected = election.replica().equals(sender.replica());
    }

    ScrapeTimes times() {
      return ScrapeTimes.of(newestMillis);
    }

    void beginOwn(LabelSet series) {
      bucket =
          ScrapeTimes.bucketOf(series.value(SeriesWriter.JOB), series.value(SeriesWriter.INSTANCE));
      labels.removeReplicaLabel(series);
    }

    /* Once it has passed its predecessor, older samples are those with an exporter's timestamps. */
    boolean keepsOwn(long unixMillis) {
      newestMillis[bucket] = Math.max(newestMillis[bucket], Math.min(unixMillis, nowMillis));
      return isElected
          && election
              .from()
              .precedes(bucket, Math.max(unixMillis, election.stored().byBucket().get(bucket)));
    }

    void addHeld(Output output) throws IOException {
      while (output.hasRoom()) {
        HeldRequest request = cluster.take(sender.replica()).orElse(null);
        if (request == null) {
          return;
        }
        added.add(request);
        Arrays.setAll(
            newestMillis,
            each -> Math.max(newestMillis[each], request.times().byBucket().get(each)));
        output.add(
            RemoteWriteVersion.valueOf(request.body().format()), request.body().message(), this);
      }
    }

    @Override
    public boolean needsLabels() {
      return true;
    }

    @Override
    public void begin(LabelSet series) {
      isOwnSeries = labels.senderOf(series).filter(sender::equals).isPresent();
      beginOwn(series);
    }

    @Override
    public boolean keeps(SampleTime time) {
      return isOwnSeries && election.from().precedes(bucket, time.unixMillis());
    }
  }
}
