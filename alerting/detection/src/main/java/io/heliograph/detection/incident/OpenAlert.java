package io.heliograph.detection.incident;

import io.heliograph.detection.Finding;
import io.heliograph.detection.ServiceAlert;
import io.heliograph.detection.model.State;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** The symptoms of one service in an open incident. */
final class OpenAlert {

  private String service;
  private long openedUnixSeconds;
  private long closedUnixSeconds;
  private double evidence;
  private final Map<Member.Key, Member> members = new LinkedHashMap<>();

  OpenAlert(String service, long openedUnixSeconds) {
    this.service = service;
    this.openedUnixSeconds = openedUnixSeconds;
  }

  String service() {
    return service;
  }

  long openedUnixSeconds() {
    return openedUnixSeconds;
  }

  boolean isOpen() {
    return closedUnixSeconds == 0;
  }

  Collection<Member> members() {
    return members.values();
  }

  boolean isRecovered() {
    return members().stream().allMatch(one -> one.finding().hasEnded());
  }

  int distance() {
    return members().stream().mapToInt(one -> one.distance).min().orElse(Member.FAR);
  }

  /** Replaces a final finding of the same signal. */
  void add(Member member) {
    members.merge(
        Member.Key.of(member.finding()), member, (old, next) -> old.isFinal() ? next : old);
  }

  void addAll(OpenAlert other) {
    other.members().forEach(this::add);
    raiseEvidence(other.evidence);
  }

  double evidence() {
    return evidence;
  }

  void raiseEvidence(double current) {
    evidence = Math.max(evidence, current);
  }

  /**
   * Takes its own symptoms out of a service's current findings. One that is absent, because its
   * operation was removed, ends now.
   */
  void update(Map<Member.Key, Finding> current, long unixSeconds) {
    members.forEach((key, member) -> {
      if (!member.isFinal()) {
        Optional.ofNullable(current.remove(key))
            .ifPresentOrElse(member::update, () -> member.finishBy(unixSeconds));
      }
    });
  }

  /**
   * @param endUnixSeconds the latest time at which the anomalies can have ended
   */
  void close(long unixSeconds, long endUnixSeconds) {
    members().stream().filter(one -> !one.isFinal()).forEach(one -> one.finishBy(endUnixSeconds));
    closedUnixSeconds = unixSeconds;
  }

  ServiceAlert alert() {
    return new ServiceAlert(
        service,
        openedUnixSeconds,
        closedUnixSeconds,
        evidence,
        members().stream().map(Member::finding).toList());
  }

  OpenAlert transfer(State state) {
    service = state.of(service);
    openedUnixSeconds = state.of(openedUnixSeconds);
    closedUnixSeconds = state.of(closedUnixSeconds);
    evidence = state.of(evidence);
    state.all(members(), Member::new, one -> one.transfer(state)).forEach(this::add);
    return this;
  }
}
