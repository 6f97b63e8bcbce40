package io.heliograph.upgrade.detection;

import static io.heliograph.upgrade.detection.StateCopy.FLAG;
import static io.heliograph.upgrade.detection.StateCopy.INT;
import static io.heliograph.upgrade.detection.StateCopy.OBSERVATION;
import static io.heliograph.upgrade.detection.StateCopy.WORD;

import io.heliograph.detection.Operation;
import java.nio.ByteBuffer;

/** Copies the baselines of one monitor in a {@linkplain DetectorStates detector's state}. */
record MonitorState(StateCopy copy) {

  private static final int SCALES = 3;
  private static final int OVERDISPERSION = 2 * WORD;
  private static final int SPAN_WEIGHT = 4 * WORD + INT;
  private static final int SEASON_SLOTS = 576;
  private static final int TAIL_BUCKETS = 32;
  private static final int TREND = 14 * WORD + INT;
  private static final int DURATION_SCALE = 4 * WORD + OVERDISPERSION;

  /** A model of durations with this many steps is trained. */
  private static final int SETTLED_STEPS = 2_000;

  private static final double SMALLEST_RISE = 0.10;

  /** The baseline share of errors has a prior of one failure in this many calls. */
  private static final double PRIOR_CALLS = 200;

  void monitor() {
    Operation operation = copy.operation();
    copy.bytes(2 * WORD);
    switch (operation.role()) {
      case SPANS, CALL, NETWORK -> operationModel();
      case INSTANCE -> instanceModel();
      case ERROR_PATTERN -> errorPatternModel();
      case RESOURCE -> resourceModel();
    }
    copy.bytesSince(8, 2 * INT); // idle steps
  }

  private void operationModel() {
    copy.bytes(SPAN_WEIGHT);
    season();
    trafficModel();
    errorModel();
    durationModel();
    episode(); // traffic
    episode(); // errors
    episode(); // duration
    if (!copy.has(3)) {
      copy.take(WORD); // a copy of the baseline calls
    }
    copy.since(3, WORD, this::tailModel);
    copy.since(5, INT, this::grossRun); // stalled
    copy.since(5, INT, this::grossRun); // failing
    copy.since(5, INT, this::grossRun); // slow
  }

  private void instanceModel() {
    copy.bytes(SPAN_WEIGHT);
    errorModel();
    episode();
    durationModel();
    episode();
    copy.bytes(WORD);
  }

  private void errorPatternModel() {
    season();
    copy.bytes(3 * WORD + INT);
    episode();
    copy.since(6, INT, this::grossRun);
  }

  private void resourceModel() {
    copy.bytes(3 * TREND + 9 * WORD);
    episode();
  }

  private void season() {
    for (byte trainingCount : copy.array(SEASON_SLOTS)) {
      if (trainingCount > 0) {
        copy.bytes(2 * INT);
        copy.bytesSince(3, INT + FLAG); // slow calls, and the change
      }
    }
    copy.listOf(WORD);
    copy.bytes(INT + 4 * WORD);
    copy.bytesSince(3, WORD);
  }

  private void trafficModel() {
    copy.bytes(7 * WORD);
    double tenantLevel = copy.has(3) ? copy.take(WORD).getDouble() : 1;
    copy.out().writeDouble(tenantLevel);
    copy.bytes(SCALES * (4 * WORD + OVERDISPERSION));
  }

  private void errorModel() {
    ByteBuffer baseline = copy.bytes(3 * WORD + SCALES * (5 * WORD + OVERDISPERSION));
    if (copy.has(7)) {
      sparseRun();
    } else {
      sparseRunAfter(baseline.getDouble(0), baseline.getDouble(WORD));
    }
    copy.bytesSince(7, 2 * FLAG);
    copy.zeros(2 * WORD); // unobserved and discounted calls
  }

  private void sparseRun() {
    copy.bytes(OBSERVATION);
    if (copy.bytes(WORD).getDouble() > 0) {
      copy.bytes(2 * OBSERVATION + WORD + FLAG);
    }
  }

  /** The baseline stands in for the history of the run, so that it needs no training. */
  private void sparseRunAfter(double errors, double calls) {
    copy.zeros(WORD);
    copy.out().writeDouble(calls);
    copy.out().writeDouble((errors + 1) / (calls + PRIOR_CALLS) * calls);
    copy.zeros(2 * WORD);
  }

  private void durationModel() {
    copy.bytes(WORD + SCALES * DURATION_SCALE); // the level of hours
    copy.bytes(WORD + DURATION_SCALE); // the level of minutes
    copy.bytes(4 * WORD);
    if (copy.has(3)) {
      copy.bytes(INT + WORD);
    } else {
      copy.out().writeInt(SETTLED_STEPS);
      copy.out().writeDouble(SMALLEST_RISE);
    }
  }

  private void tailModel() {
    if (copy.bytes(WORD).getLong() > 0) {
      errorModel();
      episode();
      copy.bytes(TAIL_BUCKETS * WORD + INT);
    }
  }

  private void episode() {
    copy.bytes(WORD + FLAG);
    if (!copy.has(6)) {
      copy.take(WORD); // the start time
    }
    copy.bytesSince(6, OBSERVATION); // the drift
    copy.bytes(OBSERVATION);
  }

  private void grossRun() {
    if (copy.count() > 0) {
      copy.bytes(OBSERVATION + 2 * INT + FLAG + WORD);
    }
  }
}
