package io.heliograph.detection.incident;

import com.google.common.hash.Hashing;
import io.heliograph.detection.Cause;
import io.heliograph.detection.DetectionSignal;
import io.heliograph.detection.Finding;
import io.heliograph.detection.Incident;
import io.heliograph.detection.attribution.Measure;
import io.heliograph.detection.attribution.Origin;
import io.heliograph.detection.model.State;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The mutable state of an open incident. */
final class OpenIncident {

  private String id = "";
  private long startUnixSeconds;
  private long openedUnixSeconds;
  private Cause cause = new Cause(Cause.Kind.UNKNOWN, "", DetectionSignal.ERRORS, "");
  private boolean isProven;
  private final List<OpenAlert> alerts = new ArrayList<>();

  /** The services and dependencies at which its symptoms arise. */
  final Set<String> sites = new LinkedHashSet<>();

  /** All affected services, also those without an alert. */
  final Set<String> services = new LinkedHashSet<>();

  /** When the cause recovered; 0 while it has not. */
  long recoveredUnixSeconds;

  double entryShare;

  /** This field and the next are read only during their step, and are not serialized. */
  boolean hasChanged;

  private String mergedInto = "";

  /**
   * @param seed distinguishes the incidents that open in one step
   */
  OpenIncident(long unixSeconds, String seed, long startUnixSeconds, Origin origin) {
    id =
        Hashing.sha256()
            .hashString(unixSeconds + " " + seed, StandardCharsets.UTF_8)
            .toString()
            .substring(0, 16);
    openedUnixSeconds = unixSeconds;
    this.startUnixSeconds = startUnixSeconds;
    blame(origin.cause(), origin.isProven());
  }

  /** Creates an empty instance for deserialization. */
  OpenIncident() {}

  long startUnixSeconds() {
    return startUnixSeconds;
  }

  long openedUnixSeconds() {
    return openedUnixSeconds;
  }

  Cause cause() {
    return cause;
  }

  Measure measure() {
    return Measure.of(cause.signal());
  }

  boolean isProven() {
    return isProven;
  }

  boolean hasRecovered() {
    return recoveredUnixSeconds != 0;
  }

  boolean isMerged() {
    return !mergedInto.isEmpty();
  }

  boolean isOpen() {
    return !isMerged() && alerts.stream().anyMatch(OpenAlert::isOpen);
  }

  List<OpenAlert> alerts() {
    return alerts;
  }

  Stream<Member> members() {
    return alerts.stream().flatMap(alert -> alert.members().stream());
  }

  /** The symptoms that are closest to the cause. */
  List<Member> closest() {
    int distance = root().distance();
    return members().filter(one -> one.distance == distance).toList();
  }

  OpenAlert root() {
    return alerts.stream()
        .min(
            Comparator.comparingInt(OpenAlert::distance)
                .thenComparing(one -> !one.service().equals(cause.name())))
        .orElseThrow();
  }

  Optional<OpenAlert> openAlert(String service) {
    if (!services.contains(service)) {
      return Optional.empty();
    }
    return alerts.stream().filter(one -> one.isOpen() && one.service().equals(service)).findFirst();
  }

  void blame(Cause next, boolean isNextProven) {
    hasChanged |= !next.equals(cause);
    cause = next;
    isProven = isNextProven;
    if (cause.kind() == Cause.Kind.SERVICE) {
      services.add(cause.name());
    }
  }

  /** Makes a service the cause, so that its symptoms decide on the recovery. */
  void moveTo(Origin origin) {
    members()
        .forEach(one ->
            one.distance =
                one.finding().service().equals(origin.site()) && !one.finding().hasEnded()
                    ? 0
                    : Math.max(1, one.distance));
    sites.add(origin.site());
    blame(origin.cause(), true);
  }

  void add(OpenAlert alert) {
    Optional<OpenAlert> same = alert.isOpen() ? openAlert(alert.service()) : Optional.empty();
    same.ifPresentOrElse(known -> known.addAll(alert), () -> alerts.add(alert));
    services.add(alert.service());
    hasChanged = true;
  }

  /** Continues another incident, which ends without a recovery. */
  void absorb(OpenIncident other) {
    other.alerts.forEach(this::add);
    sites.addAll(other.sites);
    services.addAll(other.services);
    entryShare = Math.max(entryShare, other.entryShare);
    other.mergedInto = id;
    other.hasChanged = true;
  }

  /**
   * Starts with the symptoms of the worst kind. Their median start ignores one that drifted first.
   */
  void estimateStart() {
    int worst = members().mapToInt(one -> one.finding().rank()).min().orElse(0);
    long[] starts =
        members()
            .map(Member::finding)
            .filter(one -> one.rank() == worst)
            .mapToLong(Finding::startUnixSeconds)
            .sorted()
            .toArray();
    startUnixSeconds = starts.length == 0 ? openedUnixSeconds : starts[starts.length / 2];
  }

  Incident incident(long unixSeconds) {
    OpenAlert root = root();
    return new Incident(
        id,
        startUnixSeconds,
        openedUnixSeconds,
        isOpen() ? 0 : unixSeconds,
        Stream.concat(Stream.of(root), alerts.stream()).distinct().map(OpenAlert::alert).toList(),
        cause,
        Stream.concat(Stream.of(root.service()), services.stream()).distinct().toList(),
        entryShare,
        mergedInto);
  }

  OpenIncident transfer(State state) {
    id = state.verbatim(id);
    openedUnixSeconds = state.of(openedUnixSeconds);
    alerts.addAll(state.all(alerts, () -> new OpenAlert("", 0), one -> one.transfer(state)));
    startUnixSeconds = state.of(startUnixSeconds);
    transferCause(state);
    return this;
  }

  private void transferCause(State state) {
    Cause.Kind kind = Cause.Kind.valueOf(state.verbatim(cause.kind().name()));
    String old = state.verbatim(cause.name());
    boolean isDependency = kind == Cause.Kind.DATABASE || kind == Cause.Kind.QUEUE;
    UnaryOperator<String> renamed =
        name ->
            isDependency && name.equals(old) ? state.dependencyName(name) : state.serviceName(name);
    cause =
        new Cause(
            kind,
            kind.isLocation() ? old : renamed.apply(old),
            DetectionSignal.valueOf(state.verbatim(cause.signal().name())),
            state.verbatim(cause.environment()));
    isProven = state.of(isProven);
    sites.addAll(state.all(sites, () -> "", site -> renamed.apply(state.verbatim(site))));
    services.addAll(state.all(services, () -> "", state::of));
    recoveredUnixSeconds = state.of(recoveredUnixSeconds);
    entryShare = state.of(entryShare);
  }
}
