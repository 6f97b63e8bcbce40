package io.heliograph.receiver.prometheus;

import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.receiver.ha.HaLabels;
import io.heliograph.receiver.ha.HaTracker;
import io.heliograph.receiver.ha.HeldRequest;
import io.heliograph.receiver.ha.ReplicaWrite;
import io.heliograph.receiver.ha.SampleKind;
import io.heliograph.receiver.ha.ScrapeTimes;
import io.heliograph.receiver.ingest.IngestOutcome;
import io.heliograph.receiver.ingest.RetryLaterException;
import io.heliograph.receiver.translation.LabelSet;
import io.heliograph.wire.Slice;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Stores each series of Prometheus replicas once, without its replica label. Held samples that
 * prove not to be duplicates join a later request, and so pass the same limits and redaction. Used
 * by one thread at a time.
 */
final class ElectedReplicas implements ReplicaHandling {

  private final HaTracker tracker;
  private final HaLabels labels;
  private final String tenant;
  private final ServiceScope scope;
  private final long nowMillis;

  /** A federating Prometheus sends the series of several replicas. */
  private final Map<HaLabels.Sender, ReplicaWrite> writes = new HashMap<>();

  private final Slice job = new Slice();
  private final Slice instance = new Slice();
  private HaLabels.@Nullable Sender sender;
  private @Nullable ReplicaWrite current;
  private long key;
  private int bucket = ScrapeTimes.bucketOf(job, instance);
  private long skipped;

  /**
   * @param scope see {@link HaTracker#begin}
   */
  ElectedReplicas(HaTracker tracker, String tenant, ServiceScope scope, long nowMillis) {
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
    HaLabels.Sender next = labels.senderOf(series).orElse(null);
    if (next == null) {
      current = null;
    } else {
      if (current == null || !next.equals(sender)) {
        if (!writes.containsKey(next)) {
          writes.put(next, tracker.begin(tenant, scope, next, nowMillis));
        }
        current = writes.get(next);
        sender = next;
      }
      key = labels.keyOf(series);
      beginTarget(series.value(SeriesWriter.JOB), series.value(SeriesWriter.INSTANCE));
      labels.removeReplicaLabel(series);
    }
  }

  private void beginTarget(Slice newJob, Slice newInstance) {
    if (!job.contentEquals(newJob) || !instance.contentEquals(newInstance)) {
      bucket = ScrapeTimes.bucketOf(job.wrap(newJob), instance.wrap(newInstance));
    }
  }

  @Override
  public boolean keeps(SampleTime time, SampleKind kind) {
    boolean isKept = current == null || current.keeps(key, bucket, time.unixMillis(), kind);
    skipped += isKept ? 0 : 1;
    return isKept;
  }

  @Override
  public void finish(RemoteWriteVersion version, Slice message, Output output) throws IOException {
    for (ReplicaWrite write : writes.values()) {
      addReleased(write, output);
    }
    List<ReplicaWrite> ahead = writes.values().stream().filter(ReplicaWrite::hasUndecided).toList();
    if (!ahead.isEmpty()) {
      HeldRequest.Body body = HeldRequest.Body.of(version.name(), message);
      for (ReplicaWrite write : ahead) {
        write.hold(body, body.compressed().length / ahead.size());
      }
    }
  }

  private void addReleased(ReplicaWrite write, Output output) throws IOException {
    while (output.hasRoom()) {
      HeldRequest request = write.takeReleased().orElse(null);
      if (request == null) {
        return;
      }
      HeldRequest.Body body = request.body();
      output.add(
          RemoteWriteVersion.valueOf(body.format()), body.message(), new Released(labels, request));
    }
  }

  @Override
  public void complete(IngestOutcome outcome) {
    writes.values().forEach(write -> write.complete(outcome));
  }

  @Override
  public String notice() {
    if (writes.values().stream().anyMatch(ReplicaWrite::hasUntracked)) {
      return "too many series to deduplicate, so some have the samples of all Prometheus replicas; increase the heap";
    }
    return skipped == 0
        ? ""
        : "deduplicated " + skipped + " samples that another Prometheus replica provides";
  }

  /** Selects the released samples of a held request. */
  static final class Released implements SampleFilter {
    private final HaLabels labels;
    private final HeldRequest request;
    private boolean isOwnSeries;
    private long seriesKey;

    Released(HaLabels labels, HeldRequest request) {
      this.labels = labels;
      this.request = request;
    }

    @Override
    public boolean needsLabels() {
      return true;
    }

    @Override
    public void begin(LabelSet series) {
      isOwnSeries = labels.senderOf(series).filter(request.sender()::equals).isPresent();
      seriesKey = labels.keyOf(series);
      labels.removeReplicaLabel(series);
    }

    @Override
    public boolean keeps(SampleTime time, SampleKind kind) {
      return isOwnSeries && request.isReleased(seriesKey, time.unixMillis());
    }
  }
}
