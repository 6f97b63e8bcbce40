package io.heliograph.detection.incident;

import io.heliograph.detection.DetectionSignal;
import io.heliograph.detection.Finding;
import io.heliograph.detection.Finding.Period;
import io.heliograph.detection.Operation;
import io.heliograph.detection.model.State;

/** A symptom in an incident. */
final class Member {

  /** The distance of a symptom whose search did not arrive at the incident's cause. */
  static final int FAR = 1_000;

  /** Identifies the signal of a symptom. */
  record Key(Operation operation, DetectionSignal signal) {

    static Key of(Finding finding) {
      return new Key(finding.operation(), finding.signal());
    }
  }

  private Finding finding;

  /** See {@link io.heliograph.detection.attribution.Origin#distance}. */
  int distance;

  /** Whether the finding is final. Any later anomaly of its signal is a new symptom. */
  private boolean isFinal;

  Member(Finding finding, int distance) {
    this.finding = finding;
    this.distance = distance;
  }

  /** Creates an empty instance for deserialization. */
  Member() {
    this(
        new Finding(
            Operation.NONE,
            DetectionSignal.TRAFFIC,
            0,
            0,
            0,
            0,
            0,
            0,
            0,
            0,
            0,
            0,
            0,
            "",
            0,
            new Period(0, 0)),
        0);
  }

  Finding finding() {
    return finding;
  }

  boolean isFinal() {
    return isFinal;
  }

  /** The end of its last anomalous step. */
  long lastUnixSeconds() {
    return finding.latest().endUnixSeconds();
  }

  /** A finding keeps the version that it first named. */
  void update(Finding next) {
    finding =
        finding.version().isEmpty()
            ? next
            : next.since(finding.version(), finding.versionUnixSeconds());
  }

  void finish(Finding last) {
    update(last);
    isFinal = true;
  }

  /** Makes the finding final, with an end at or before a time. */
  void finishBy(long unixSeconds) {
    finish(
        finding.hasEnded() && finding.endUnixSeconds() <= unixSeconds
            ? finding
            : finding.ended(unixSeconds));
  }

  Member transfer(State state) {
    finding = transfer(finding, state);
    distance = state.of(distance);
    isFinal = state.of(isFinal);
    return this;
  }

  private static Finding transfer(Finding finding, State state) {
    return new Finding(
        state.of(finding.operation()),
        DetectionSignal.valueOf(state.of(finding.signal().name())),
        state.of(finding.deviations()),
        state.of(finding.seen()),
        state.of(finding.baselineLow()),
        state.of(finding.baselineHigh()),
        state.of(finding.calls()),
        state.of(finding.totalCalls()),
        state.of(finding.startUnixSeconds()),
        state.of(finding.endUnixSeconds()),
        state.of(finding.impact()),
        state.of(finding.smallestFound()),
        state.of(finding.seconds()),
        state.of(finding.version()),
        state.of(finding.versionUnixSeconds()),
        new Finding.Period(
            state.of(finding.latest().startUnixSeconds()),
            state.of(finding.latest().endUnixSeconds())));
  }
}
