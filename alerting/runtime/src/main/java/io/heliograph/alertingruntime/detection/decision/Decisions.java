package io.heliograph.alertingruntime.detection.decision;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import com.google.common.math.LongMath;
import io.heliograph.alertingruntime.detection.step.StoredSteps;
import io.heliograph.api.v1.DetectionDecision;
import io.heliograph.api.v1.ServiceDecisions;
import io.heliograph.detection.Decision;
import io.heliograph.detection.Step;
import io.heliograph.documentstore.DocumentKey;
import io.heliograph.documentstore.DocumentStore;
import io.heliograph.query.document.DocumentChanges;
import io.heliograph.query.document.MessageDocuments;
import java.math.RoundingMode;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decisions about services: documents of the kind {@code detection-limit}, one per service. They
 * are written through the ingest log, so a replay applies them at the same steps. Thread-safe.
 */
public final class Decisions {

  static final String KIND = "detection-limit";

  private static final long NANOS = StoredSteps.NANOS_PER_SECOND;
  private static final long STEP_NANOS = Step.SECONDS * NANOS;

  /** Enough for several months of daily thresholds, which is more than any replay covers. */
  private static final int DECISIONS_MAX = 200;

  private final MessageDocuments<ServiceDecisions> documents;

  public Decisions(DocumentStore store, DocumentChanges changes) {
    this.documents =
        new MessageDocuments<>(KIND, ServiceDecisions.getDefaultInstance(), store, changes);
  }

  /** All decisions about a tenant's services, in time order. */
  public List<Decision> all(String tenant) {
    return documents.all(tenant).values().stream()
        .flatMap(service ->
            service.getDecisionsList().stream()
                .flatMap(decision -> decision(service.getService(), decision).stream()))
        .sorted(Comparator.comparingLong(Decision::unixSeconds).thenComparing(Decision::service))
        .toList();
  }

  /** Returns empty for a decision that is invalid, unknown to this version, or a retraining. */
  private static Optional<Decision> decision(String service, DetectionDecision decision) {
    long at = decision.getTimeUnixNano() / NANOS;
    double learned = decision.getLearnedLimit();
    double noise = decision.getNoiseLimit();
    return switch (decision.getDecisionCase()) {
      case LEARNED_LIMIT ->
          isLimit(learned)
              ? Optional.of(new Decision.Limit(at, service, learned))
              : Optional.empty();
      case NOISE_LIMIT -> {
        long end = decision.getEndUnixNano() / NANOS;
        yield isLimit(noise)
            ? Optional.of(new Decision.Noise(at, service, noise, end))
            : Optional.empty();
      }
      case EXPECTED -> Optional.of(new Decision.Expected(at, service));
      case RELEARNED_FROM_UNIX_NANO, DECISION_NOT_SET -> Optional.empty();
    };
  }

  private static boolean isLimit(double limit) {
    return limit > 0 && limit < Double.POSITIVE_INFINITY;
  }

  /** The retrainings that take effect within a time range, in time order. */
  public List<Retrained> retrained(String tenant, long startUnixSeconds, long endUnixSeconds) {
    return documents.all(tenant).values().stream()
        .flatMap(Decisions::retrained)
        .filter(each -> each.unixSeconds() >= startUnixSeconds)
        .filter(each -> each.unixSeconds() < endUnixSeconds)
        .sorted(Comparator.comparingLong(Retrained::unixSeconds).thenComparing(Retrained::service))
        .toList();
  }

  private static Stream<Retrained> retrained(ServiceDecisions service) {
    return service.getDecisionsList().stream()
        .filter(DetectionDecision::hasRelearnedFromUnixNano)
        .map(decision ->
            new Retrained(
                LongMath.divide(decision.getTimeUnixNano(), STEP_NANOS, RoundingMode.CEILING)
                    * Step.SECONDS,
                service.getService(),
                decision.getRelearnedFromUnixNano() / NANOS));
  }

  /** When a service was last retrained; 0 if never. */
  public long retrainedUnixSeconds(String tenant, String service) {
    return retrained(of(tenant, service)).mapToLong(Retrained::unixSeconds).max().orElse(0);
  }

  /** The decisions about one service. */
  public ServiceDecisions of(String tenant, String service) {
    return documents
        .find(tenant, name(service))
        .orElse(ServiceDecisions.newBuilder().setService(service).build());
  }

  /**
   * Adds a decision, which must not be earlier than the others.
   *
   * @param principal the author; empty for the server
   * @throws io.grpc.StatusRuntimeException if the write fails
   */
  public void add(String tenant, String service, DetectionDecision decision, String principal)
      throws InterruptedException {
    var _ =
        documents.change(
            tenant,
            name(service),
            principal,
            known -> {
              List<DetectionDecision> before = known.getDecisionsList();
              return ServiceDecisions.newBuilder()
                  .setService(service)
                  .addAllDecisions(
                      before.subList(Math.max(0, before.size() - DECISIONS_MAX + 1), before.size()))
                  .addDecisions(decision)
                  .build();
            });
  }

  /** The document name: the service's name if that is a valid one, otherwise a hash of it. */
  private static String name(String service) {
    return DocumentKey.isName(service)
        ? service
        : "service-" + Hashing.sha256().hashString(service, UTF_8).toString().substring(0, 32);
  }
}
