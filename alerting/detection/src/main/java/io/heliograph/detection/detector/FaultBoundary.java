package io.heliograph.detection.detector;

import io.heliograph.detection.Finding;
import java.util.List;
import java.util.Optional;

/**
 * A time within an incident at which another fault may have begun. A fault is identified by its
 * {@linkplain #lead leading symptom}, because the entry service has the same symptoms for most
 * faults.
 *
 * <p>Example: web calls ledger and search. Ledger fails from 12:00 to 12:03, and so does web. At
 * 12:05, before the incident has closed, search fails and web's errors resume. Ledger's errors lead
 * before that time, and search's lead after it. Ledger's had stopped, so once search's have lasted
 * 50 s, they move to a new incident with web's new errors. If ledger had failed again instead, that
 * would be a relapse of the same incident.
 *
 * @param before the leading symptom before that time
 * @param later the ongoing symptoms that have started or resumed since
 * @param after the leading one of those
 */
record FaultBoundary(Finding before, List<Finding> later, Finding after) {
  /** The symptoms of one fault start within this time of each other. */
  static final int SPREAD_SECONDS = 20;

  /** A fault reaches all the services that it affects within this time. */
  static final int REACH_SECONDS = 300;

  /** The time that a symptom needs to lead an incident. By then, most others are known too. */
  private static final int LASTING_SECONDS = 50;

  /** Empty unless there are symptoms on both sides of the time. */
  static Optional<FaultBoundary> at(long unixSeconds, List<Finding> findings, CallGraph calls) {
    long from = unixSeconds - SPREAD_SECONDS;
    List<Finding> later =
        findings.stream()
            .filter(one -> one.isAnomalous() && one.latest().startUnixSeconds() >= from)
            .toList();
    return lead(findings.stream().filter(one -> one.startUnixSeconds() < from).toList(), calls)
        .flatMap(
            before -> lead(later, calls).map(after -> new FaultBoundary(before, later, after)));
  }

  /** The symptom of the worst kind that is closest to the origin. */
  static Optional<Finding> lead(List<Finding> findings, CallGraph calls) {
    return findings.stream().reduce((best, next) -> leads(next, best, calls) ? next : best);
  }

  private static boolean leads(Finding one, Finding other, CallGraph calls) {
    return explains(one, other, calls)
        || (one.rank() < other.rank() && !explains(other, one, calls));
  }

  private static boolean explains(Finding one, Finding other, CallGraph calls) {
    return one.kind() == other.kind()
        && !one.service().equals(other.service())
        && calls.explains(one.service(), one.isLoss(), other.service(), other.isLoss());
  }

  /**
   * The symptoms of the later fault. One that explains them and has outlasted the earlier fault is
   * among them, even if it had no pause.
   */
  List<Finding> ofLaterFault(List<Finding> findings, CallGraph calls) {
    return findings.stream()
        .filter(one ->
            later.contains(one)
                || (one.isAnomalous() && !before.isAnomalous() && explains(one, after, calls)))
        .toList();
  }

  /** Whether the later symptoms are those of the earlier fault, and the same service leads them. */
  boolean isRelapse() {
    return later.contains(before) && before.service().equals(after.service());
  }

  /**
   * Whether the earlier fault had stopped, or else is too old to explain a worse symptom in a
   * service that does not call it.
   */
  boolean isNewFault(CallGraph calls) {
    boolean hadStopped =
        later.contains(before)
            || (!before.isAnomalous()
                && before.latest().endUnixSeconds() < after.latest().startUnixSeconds());
    boolean isUnrelated =
        after.startUnixSeconds() > before.startUnixSeconds() + REACH_SECONDS
            && after.rank() < before.rank()
            && !after.isLoss()
            && !calls.reaches(after.service(), before.service());
    return after.latest().seconds() >= LASTING_SECONDS && (hadStopped || isUnrelated);
  }
}
