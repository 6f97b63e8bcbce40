package io.heliograph.metricstore;

import io.heliograph.base.limit.SeriesVerdict;
import io.heliograph.base.log.LogPosition;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.Signal;
import io.heliograph.ingestlog.SizeCutoff;
import io.heliograph.metricstore.manifest.SeriesAllowance;
import io.heliograph.metricstore.span.LatencyThresholds;
import io.heliograph.metricstore.write.AppliedLog;
import io.heliograph.metricstore.write.DeletionRequests;
import io.heliograph.metricstore.write.HeadWriter;
import io.heliograph.metricstore.write.RetentionDecisions;

/**
 * Applies a frame: passes it to the code for its kind, and ends generations at its position.
 *
 * <p>The log alone determines which points are accepted and which frames belong to a generation:
 * all generations end before the first frame that was received in another two-hour window, and a
 * backfill can end its tenant's earlier. A deletion does not end a generation, but freezes the
 * earlier points, so that it applies to whole increments.
 *
 * <p>Guarded by the apply lock.
 */
final class FrameDispatch {

  private final HeadWriter heads;
  private final AppliedLog log;
  private final PointIntake intake;
  private final SeriesQuotas quotas;
  private final DeletionRequests deletions;
  private final RetentionDecisions decisions;
  private final Verdicts verdicts = new Verdicts();
  private volatile long appliedUnixNanos;

  FrameDispatch(
      HeadWriter heads,
      AppliedLog log,
      PointIntake intake,
      SeriesQuotas quotas,
      DeletionRequests deletions,
      RetentionDecisions decisions) {
    this.heads = heads;
    this.log = log;
    this.intake = intake;
    this.quotas = quotas;
    this.deletions = deletions;
    this.decisions = decisions;
  }

  /** The log's time at the last applied frame. Thread-safe. */
  long appliedUnixNanos() {
    return appliedUnixNanos;
  }

  /** Thread-safe. */
  Verdicts verdicts() {
    return verdicts;
  }

  void apply(IngestFrame frame, LogPosition position) {
    heads.makeRoom(log);
    log.retries().makeRoom(frame, position);
    boolean isInNewWindow = log.begin(frame, position);
    if (isInNewWindow) {
      endGenerations(position);
    }
    intake.begin(frame, position);
    IngestFrame fresh = log.retries().filter(frame, position);
    SeriesVerdict verdict = SeriesVerdict.STORED;
    if (frame.kind() == FrameKind.METRICS) {
      verdict =
          frame.equals(fresh)
              ? intake.take(frame, position, false)
              : intake.takeWithRepeats(frame, position);
    } else if (fresh != null) {
      dispatch(fresh, position);
    }
    log.end(frame, position);
    appliedUnixNanos = log.unixNanos(position.partition());
    if (frame.kind() == FrameKind.METRICS && !frame.isAdmitted()) {
      verdicts.add(position.offset(), verdict);
    }
    intake.end(position);
    if (isInNewWindow) {
      heads.awaitSealing(log);
    }
  }

  private void dispatch(IngestFrame frame, LogPosition position) {
    switch (frame.kind()) {
      case TRACES -> intake.countSpans(frame, position);
      case LOGS -> intake.countRecords(frame, position);
      case DELETION -> deletions.apply(frame, position);
      case TIME -> applyTimeFrame(frame, position);
      case METRICS, PROFILES, DOCUMENT, LANES, HEARTBEAT, FENCED -> {}
    }
  }

  private void endGenerations(LogPosition position) {
    int partition = position.partition();
    quotas.reserve(partition);
    log.advance(partition, position.offset());
    heads.endGenerations(log, partition, position.offset());
  }

  private void applyTimeFrame(IngestFrame frame, LogPosition position) {
    SeriesAllowance.in(frame).ifPresent(allowance -> log.series(log.series().with(allowance)));
    SizeCutoff.in(frame, Signal.METRICS).ifPresent(heads::cutOff);
    decisions.apply(frame, position);
    LatencyThresholds.in(frame)
        .ifPresent(thresholds -> {
          log.spans().countAt(thresholds);
          log.markChanged();
        });
    CapacityAnnouncement.in(frame)
        .ifPresentOrElse(
            found -> quotas.announce(found, position),
            () -> log.spans().resume(frame.receivedUnixNanos()));
  }
}
