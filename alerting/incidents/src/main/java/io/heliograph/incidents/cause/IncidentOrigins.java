package io.heliograph.incidents.cause;

import io.heliograph.analysis.cause.ScopedCauses;
import io.heliograph.api.text.CauseSentence;
import io.heliograph.api.v1.DetectedSignal;
import io.heliograph.api.v1.GraphNode;
import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.IncidentFinding;
import io.heliograph.api.v1.IncidentOrigin;
import io.heliograph.api.v1.IncidentOrigin.Kind;
import io.heliograph.api.v1.RootCause;
import io.heliograph.api.v1.SharedCause;
import io.heliograph.api.v1.Suspect;
import io.heliograph.query.detection.IncidentStates;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides which cause an incident names, so that its title, page and notifications agree.
 *
 * <p>A document can hold three opinions. A user's label comes first. Next is an analysis that has
 * counted the affected requests, and found what accounts for most of them. Then follows a
 * dependency or location from the detector, which compares all services while the analysis reads a
 * sample. Between services, a clear result of the analysis beats the detector, which sees no self
 * time.
 */
public final class IncidentOrigins {

  private static final Set<Kind> REPLACEABLE =
      Set.of(Kind.KIND_SERVICE, Kind.KIND_UNSPECIFIED, Kind.KIND_TELEMETRY);

  private IncidentOrigins() {}

  /**
   * Returns a stored incident with its final origin, and without an analysis that contradicts it.
   */
  public static Incident decided(Incident stored) {
    if (!stored.hasOrigin()) {
      return stored;
    }
    IncidentOrigin detected = stored.getOrigin();
    RootCause cause = stored.getRootCause();
    if (stored.hasRootCauseLabel()) {
      return with(stored, labelled(stored));
    }
    if (detected.getKind() == Kind.KIND_UNSPECIFIED
        && detected.getSignal() == DetectedSignal.DETECTED_SIGNAL_REPLICAS) {
      // The analysis explains the pods of one service, which did not cause the faults of the
      // others.
      return stored.toBuilder().clearRootCause().build();
    }
    if (cause.getShared().getKind() != SharedCause.Kind.KIND_UNSPECIFIED
        || REPLACEABLE.contains(detected.getKind())
        || (cause.getExplainsIncident() && !detected.getName().isEmpty())
        || blamesOnlyCaller(stored)) {
      return analysed(cause).map(origin -> with(stored, origin)).orElse(stored);
    }
    boolean agrees = analysed(cause).filter(one -> isSame(one, detected)).isPresent();
    return agrees || !stored.hasRootCause() ? stored : stored.toBuilder().clearRootCause().build();
  }

  /**
   * The services of all these incidents, in their stored order, and then those that only an
   * analysis or a label names. Each write must keep them: a team whose service left an incident
   * would be notified of a recovery.
   */
  public static List<String> notifiedServices(Incident... stored) {
    return Stream.concat(Stream.of(stored), Stream.of(stored).map(IncidentOrigins::decided))
        .flatMap(one -> IncidentStates.affected(one).stream())
        .distinct()
        .toList();
  }

  /** With an exhausted pool or a wrong password, one service's calls to a healthy database fail. */
  private static boolean blamesOnlyCaller(Incident stored) {
    IncidentOrigin detected = stored.getOrigin();
    List<String> services = stored.getServicesList();
    return detected.getKind() == Kind.KIND_DEPENDENCY
        && analysed(stored.getRootCause())
            .filter(one -> one.getKind() == Kind.KIND_SERVICE && services.contains(one.getName()))
            .isPresent()
        && stored.getFindingsList().stream()
                .filter(one -> one.getSubject().equals(detected.getName()))
                .map(IncidentFinding::getService)
                .distinct()
                .count()
            == 1;
  }

  /** A broker has no name, so the analysis names one of its queues. */
  private static boolean isSame(IncidentOrigin analysed, IncidentOrigin detected) {
    return detected.getName().isEmpty()
        ? analysed.getKind() == detected.getKind()
        : analysed.getName().equals(detected.getName());
  }

  private static Incident with(Incident stored, IncidentOrigin origin) {
    if (isSame(origin, stored.getOrigin())
        && !origin.getCausesOverload()
        && origin.getKind() != Kind.KIND_TELEMETRY) {
      return stored;
    }
    Incident.Builder changed =
        stored.toBuilder().setOrigin(origin.toBuilder().setSignal(stored.getOrigin().getSignal()));
    if (origin.getKind() == Kind.KIND_SERVICE) {
      List<String> services = stored.getServicesList();
      changed
          .clearServices()
          .addAllServices(
              Stream.concat(Stream.of(origin.getName()), services.stream()).distinct().toList());
    }
    return changed.build();
  }

  /** A label is free text, so it names a service only if the incident knows that service. */
  private static IncidentOrigin labelled(Incident stored) {
    String name = stored.getRootCauseLabel().getService();
    List<String> services = stored.getServicesList();
    return stored.getRootCause().getSuspectsList().stream()
        .filter(one -> one.getService().equals(name))
        .findFirst()
        .map(IncidentOrigins::of)
        .orElseGet(
            () -> of(services.contains(name) ? Kind.KIND_SERVICE : Kind.KIND_DEPENDENCY, name));
  }

  private static Optional<IncidentOrigin> analysed(RootCause cause) {
    if (cause.hasShared()) {
      SharedCause shared = cause.getShared();
      String key =
          shared.getKind() == SharedCause.Kind.KIND_ATTRIBUTE ? shared.getAttribute() + "=" : "";
      return Optional.of(
          of(kind(shared), key + shared.getValue()).toBuilder()
              .setCausesOverload(shared.getCausesOverload())
              .build());
    }
    return cause.getWeak()
        ? Optional.empty()
        : cause.getSuspectsList().stream().findFirst().map(IncidentOrigins::of);
  }

  private static Kind kind(SharedCause shared) {
    return switch (shared.getKind()) {
      case KIND_UNSPECIFIED -> place(shared.getAttribute());
      case KIND_UNKNOWN, UNRECOGNIZED -> Kind.KIND_UNSPECIFIED;
      default -> Kind.valueOf(shared.getKind().name());
    };
  }

  private static Kind place(String attribute) {
    return switch (attribute) {
      case "" -> Kind.KIND_TELEMETRY;
      case "k8s.node.name" -> Kind.KIND_NODE;
      case "cloud.availability_zone" -> Kind.KIND_ZONE;
      case "k8s.cluster.name" -> Kind.KIND_CLUSTER;
      case "cloud.region" -> Kind.KIND_REGION;
      case "service.version" -> Kind.KIND_VERSION;
      default -> Kind.KIND_HOST;
    };
  }

  private static IncidentOrigin of(Suspect suspect) {
    boolean isService =
        suspect.getType() == GraphNode.Type.TYPE_SERVICE
            || suspect.getType() == GraphNode.Type.TYPE_UNSPECIFIED;
    return of(isService ? Kind.KIND_SERVICE : Kind.KIND_DEPENDENCY, suspect.getService());
  }

  private static IncidentOrigin of(Kind kind, String name) {
    return IncidentOrigin.newBuilder().setKind(kind).setName(name).build();
  }

  /** Whether the first of an incident's services is its cause, as it is without an origin. */
  public static boolean isService(Incident incident) {
    return !incident.hasOrigin() || incident.getOrigin().getKind() == Kind.KIND_SERVICE;
  }

  /** Such as "ledger" or "zone eu-1b"; empty if no part of the system is known to be the cause. */
  public static String subject(IncidentOrigin origin) {
    String name = origin.getName();
    return switch (origin.getKind()) {
      case KIND_SERVICE -> name;
      case KIND_DEPENDENCY -> name.isEmpty() ? "the message broker" : name;
      case KIND_NODE, KIND_HOST, KIND_ZONE, KIND_CLUSTER, KIND_REGION, KIND_VERSION -> {
        String noun = origin.getKind().name().substring("KIND_".length()).toLowerCase(Locale.ROOT);
        yield name.isEmpty() ? "a " + noun : noun + " " + name;
      }
      case KIND_ERROR -> name.isEmpty() ? "one error" : '"' + name + '"';
      case KIND_ATTRIBUTE -> name.isEmpty() ? "one attribute value" : name;
      case KIND_OUTSIDE_SCOPE -> ScopedCauses.OUTSIDE;
      case KIND_TELEMETRY, KIND_UNSPECIFIED, UNRECOGNIZED -> "";
    };
  }

  /** The sentence about the cause of a {@linkplain #decided decided} incident. */
  public static CauseSentence sentence(Incident incident) {
    CauseSentence sentence = CauseSentence.of(incident);
    String subject = subject(incident.getOrigin());
    return sentence.text().isEmpty() && !subject.isEmpty() && !isService(incident)
        ? new CauseSentence("The likely root cause is " + subject, Optional.empty())
        : sentence;
  }
}
