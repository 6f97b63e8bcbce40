package io.heliograph.alertingruntime.health;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.heliograph.base.blocker.Blocker;
import io.heliograph.base.blocker.Remedy;
import io.heliograph.base.file.CapacityExceededException;
import io.heliograph.base.tenant.IncompleteCheckException;
import io.heliograph.base.tenant.TenantLoop;
import io.heliograph.storage.budget.SearchBudgetExceededException;
import io.opentelemetry.api.metrics.Meter;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The outcomes of this server's background checks, by tenant. Readers take no lock. Thread-safe.
 *
 * <p>A check that fails notifies nobody, which looks like a healthy system. But single failures are
 * normal, such as during a shard's restart. So each failure is counted, and only a lasting series
 * is a {@linkplain #problem problem}: a check that fails each minute from 09:00 is one from 09:05
 * until its next success.
 */
public final class CheckHealth {

  private static final Logger LOG = LoggerFactory.getLogger(CheckHealth.class);

  /** Ends the series of a check that no longer runs, as for a tenant whose data has expired. */
  private static final long EXPIRY_MILLIS = Duration.ofMinutes(15).toMillis();

  record Subject(BackgroundCheck check, String tenant) {}

  /**
   * @param incomplete the part of the failures that lacked data
   */
  record Counts(long runs, long failures, long incomplete) {

    private Counts plus(Counts other) {
      return new Counts(
          runs + other.runs, failures + other.failures, incomplete + other.incomplete);
    }
  }

  /** Failures without a success between them. */
  private record Failures(long firstMillis, long lastMillis, String reason) {}

  private final InstantSource clock;
  private final Map<Subject, Counts> counts = new ConcurrentHashMap<>();
  private final Map<Subject, Failures> failing = new ConcurrentHashMap<>();

  public CheckHealth(InstantSource clock) {
    this.clock = clock;
  }

  /** Records the outcomes of one kind of work. */
  public TenantLoop.Outcomes of(BackgroundCheck check) {
    return (tenant, failure) ->
        failure.ifPresentOrElse(e -> failed(check, tenant, e), () -> succeeded(check, tenant));
  }

  /** The same for the leader's work, which is expected to fail when the lease is lost. */
  public TenantLoop.Outcomes of(BackgroundCheck check, BooleanSupplier isLeader) {
    return (tenant, failure) -> {
      if (isLeader.getAsBoolean()) {
        of(check).record(tenant, failure);
      } else {
        stopped(check);
      }
    };
  }

  void succeeded(BackgroundCheck check, String tenant) {
    Subject subject = new Subject(check, tenant);
    counts.merge(subject, new Counts(1, 0, 0), Counts::plus);
    if (failing.remove(subject) != null) {
      LOG.info("{} has resumed for tenant {}", check.title, tenant);
    }
  }

  /** Counts a failure, and logs it unless the previous run failed for the same reason. */
  void failed(BackgroundCheck check, String tenant, RuntimeException cause) {
    Subject subject = new Subject(check, tenant);
    int incomplete = cause instanceof IncompleteCheckException ? 1 : 0;
    counts.merge(subject, new Counts(1, 1, incomplete), Counts::plus);
    long now = clock.millis();
    String reason = reason(cause);
    Optional<Failures> before = current(subject);
    failing.put(subject, new Failures(before.map(Failures::firstMillis).orElse(now), now, reason));
    if (before.isEmpty() || !before.get().reason.equals(reason)) {
      LOG.warn("{} failed for tenant {}; will retry", check.title, tenant, cause);
    }
  }

  /** Ends the failures of a check that is now the task of another leader. */
  public void stopped(BackgroundCheck check) {
    failing.keySet().removeIf(subject -> subject.check == check);
  }

  /** The messages of other exceptions can quote a tenant's data. */
  private static String reason(RuntimeException cause) {
    return switch (cause) {
      case IncompleteCheckException _ -> String.valueOf(cause.getMessage());
      case CapacityExceededException _ -> "not enough memory";
      case SearchBudgetExceededException _ -> "a query limit is exceeded";
      case StatusRuntimeException e
          when e.getStatus().getCode() == Status.Code.RESOURCE_EXHAUSTED ->
          "a limit is reached";
      case StatusRuntimeException _ -> "a call to a shard or a write failed";
      default -> "an unexpected error";
    };
  }

  private Optional<Failures> current(Subject subject) {
    return Optional.ofNullable(failing.get(subject))
        .filter(failures -> Math.abs(clock.millis() - failures.lastMillis) < EXPIRY_MILLIS);
  }

  /** The checks that keep failing. It names no tenant. */
  public Optional<Blocker> problem() {
    SortedSet<String> lines = new TreeSet<>();
    for (Subject subject : failing.keySet()) {
      current(subject)
          .filter(failures ->
              failures.lastMillis - failures.firstMillis >= subject.check.lasting().toMillis())
          .ifPresent(failures ->
              lines.add(
                  "%s fails for a tenant (%s), so its %s"
                      .formatted(subject.check.title, failures.reason, subject.check.consequence)));
    }
    return lines.isEmpty()
        ? Optional.empty()
        : Optional.of(new Blocker(String.join("; ", lines), Remedy.REPAIR_CHECK));
  }

  boolean isFailing(Subject subject) {
    return current(subject).isPresent();
  }

  /** Since this server started. */
  Map<Subject, Counts> counts() {
    return Collections.unmodifiableMap(counts);
  }

  public void register(Meter meter) {
    CheckMetrics.register(meter, this);
  }
}
