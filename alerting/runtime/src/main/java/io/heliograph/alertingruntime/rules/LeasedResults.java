package io.heliograph.alertingruntime.rules;

import io.heliograph.alerting.evaluation.ResultWriter;
import io.heliograph.alerting.evaluation.RuleSample;
import io.heliograph.alerting.query.SeriesAccess;
import io.heliograph.cluster.Lease;
import io.heliograph.promql.syntax.LabelMatcher;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Writes a tenant's rule results in a cluster, without a gap when the leader changes.
 *
 * <p>Only the leader may write, and the cluster has none for some seconds after a leader fails. So
 * the other servers buffer their own results for 2 min. A server that becomes the leader looks up
 * each buffered batch in the metric store, and writes those that are missing.
 *
 * <p>Example: a rule runs every 10 s. Leader A writes the result of 12:00:00, and is killed at
 * 12:00:05. B has buffered that result and the one of 12:00:10 when it takes the lease at 12:00:15.
 * It finds the first in the store, and writes only the second.
 *
 * <p>Thread-safe.
 */
final class LeasedResults implements ResultWriter {

  /** Well above the time that the cluster can be without a leader. */
  private static final Duration BUFFER_RETENTION = Duration.ofMinutes(2);

  /** Limits the buffer to some tens of megabytes. */
  private static final int SAMPLES_MAX = 100_000;

  private final ResultWriter log;
  private final SeriesAccess series;
  private final Lease lease;

  private final Object lock = new Object();

  /** Non-empty batches, oldest first. This field and the next are guarded by the lock. */
  private final Deque<List<RuleSample>> unwritten = new ArrayDeque<>();

  private int unwrittenSamples;

  /**
   * @param log writes to the lease's fenced log
   */
  LeasedResults(ResultWriter log, SeriesAccess series, Lease lease) {
    this.log = log;
    this.series = series;
    this.lease = lease;
  }

  @Override
  public Optional<String> defect(RuleSample sample) {
    return log.defect(sample);
  }

  @Override
  public Optional<String> write(List<RuleSample> samples) {
    long epoch = lease.epoch();
    if (epoch != 0) {
      Optional<String> failure = log.write(samples);
      if (failure.isEmpty() || lease.epoch() == epoch) {
        return failure;
      }
    }
    if (!samples.isEmpty()) {
      buffer(List.copyOf(samples));
    }
    return Optional.empty();
  }

  private void buffer(List<RuleSample> samples) {
    long oldest = samples.getFirst().unixMillis() - BUFFER_RETENTION.toMillis();
    synchronized (lock) {
      unwritten.addLast(samples);
      unwrittenSamples += samples.size();
      while (!unwritten.isEmpty()
          && (unwrittenSamples > SAMPLES_MAX
              || unwritten.getFirst().getFirst().unixMillis() < oldest)) {
        unwrittenSamples -= unwritten.removeFirst().size();
      }
    }
  }

  /**
   * If this server is the leader, writes the buffered results that no leader has written. Results
   * that can't be written are dropped.
   */
  void writeMissed() {
    if (!lease.isHeld()) {
      return;
    }
    List<List<RuleSample>> buffered;
    synchronized (lock) {
      buffered = List.copyOf(unwritten);
      unwritten.clear();
      unwrittenSamples = 0;
    }
    for (List<RuleSample> samples : buffered) {
      if (!isStored(samples.getFirst()) && write(samples).isPresent()) {
        return;
      }
    }
  }

  /** Whether the series has a sample at this time. One sample represents its whole batch. */
  private boolean isStored(RuleSample sample) {
    List<LabelMatcher> matchers =
        sample.labels().toMap().entrySet().stream()
            .map(label ->
                new LabelMatcher(label.getKey(), LabelMatcher.Kind.EQUAL, label.getValue()))
            .toList();
    long time = sample.unixMillis();
    AtomicBoolean isFound = new AtomicBoolean();
    try (SeriesAccess.Reading reading = series.begin()) {
      reading
          .series()
          .select(
              matchers,
              time,
              time,
              stored -> {
                if (stored.floats().size() + stored.histograms().size() > 0) {
                  isFound.set(true);
                }
              });
    }
    return isFound.get();
  }
}
