package io.heliograph.retention;

import com.google.common.collect.ImmutableTable;
import io.grpc.StatusRuntimeException;
import io.heliograph.api.v1.KeptTrace;
import io.heliograph.base.blocker.Blocker;
import io.heliograph.base.blocker.Remedy;
import io.heliograph.base.tenant.TenantLoop;
import io.heliograph.documentstore.DocumentStore;
import io.heliograph.metricstore.SeriesThinningStatus;
import io.heliograph.query.call.CallFailure;
import io.heliograph.query.document.DocumentChanges;
import io.heliograph.query.shard.Partial;
import io.heliograph.query.shard.Shards;
import io.heliograph.retention.Schedule.Run;
import io.heliograph.retention.ShardRetention.State;
import io.heliograph.retention.ShardRetention.States;
import io.heliograph.storage.RulePeriods;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.storage.thinning.ThinningStatus;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The leader's work for retention rules: it extends the expiry of the stores, and appends a
 * decision for the data that is due. Everything that it needs to know is in the documents and the
 * stores, so it continues correctly after a crash or on another server.
 *
 * <p>{@link #extend} and {@link #thin} are each confined to one thread, which may differ: an
 * extension must not wait for a long scan. The other methods are thread-safe.
 */
public final class RetentionPlanner {

  private static final Logger log = LoggerFactory.getLogger(RetentionPlanner.class);

  /** Stores hold a decision in memory until they have executed it. */
  private static final int PENDING_DECISIONS_MAX = 4;

  /** A failed scan may have taken long, and its cause is rarely brief. */
  private static final Duration RETRY_DELAY = Duration.ofMinutes(15);

  /**
   * A decision that was appended.
   *
   * @param sizeBytes the size of its data before thinning
   */
  public record Decision(
      String tenant, RuleSignal signal, int shard, Duration age, TimeRange range, long sizeBytes) {}

  /**
   * The result of the last round.
   *
   * @param dueBytes the size of the data that was due at its start
   * @param blockedTenants the number of tenants with a blocker or a failure
   */
  public record Progress(long dueBytes, int blockedTenants) {}

  /** A partition's last offset, or a day's start. */
  private record Unit(String tenant, RuleSignal signal, int shard, long position) {}

  private record Failure(long retryUnixNanos, Blocker reason) {}

  private final RetentionHost host;
  private final Shards shards;
  private final RetentionDocuments documents;
  private final ShardRetention methods;
  private final Decisions decisions;
  private final Extensions extensions;
  private final BooleanSupplier isLeader;
  private final Consumer<Decision> listener;
  private final TenantLoop.Outcomes thinnings;

  /** Confined to the thread of {@link #thin}, like the next two fields. */
  private final Map<Unit, Failure> failures = new HashMap<>();

  private long dueBytes;
  private int decided;
  private volatile Progress progress = new Progress(0, 0);

  /**
   * @param changes writes through the leader's log
   * @param isLeader also cancels the current scan when it becomes false
   */
  public RetentionPlanner(
      RetentionHost host,
      Shards shards,
      DocumentStore store,
      DocumentChanges changes,
      BooleanSupplier isLeader,
      Consumer<Decision> listener,
      TenantLoop.Outcomes thinnings,
      TenantLoop.Outcomes expiries) {
    this.thinnings = thinnings;
    this.host = host;
    this.shards = shards;
    this.documents = new RetentionDocuments(host, store, changes);
    this.methods = new ShardRetention(host);
    this.decisions = new Decisions(host, shards, documents, methods, isLeader);
    this.extensions = new Extensions(host, shards, documents, methods, isLeader, expiries);
    this.isLeader = isLeader;
    this.listener = listener;
  }

  public Progress progress() {
    return progress;
  }

  /**
   * Reads the periods of all rules that were saved before the call. Needs no leadership.
   *
   * @return {@link RulePeriods#UNKNOWN} while a document file is lost, because it may have had the
   *     only rule of any tenant
   * @throws StatusRuntimeException UNAVAILABLE if the documents may be stale
   */
  public RulePeriods periods() throws InterruptedException {
    long now = host.trustedUnixNanos();
    host.awaitDocuments();
    if (!documents.losses().isEmpty()) {
      return RulePeriods.UNKNOWN;
    }
    ImmutableTable.Builder<String, String, RulePeriods.Period> periods = ImmutableTable.builder();
    for (String tenant : documents.tenants()) {
      TenantRules rules = documents.read(tenant);
      for (RuleSignal signal : RuleSignal.values()) {
        RulePeriods.Period period = rules.period(signal);
        if (!period.equals(RulePeriods.Period.NONE)) {
          periods.put(signal.text(), tenant, period);
        }
      }
    }
    return new RulePeriods(now, periods.buildOrThrow());
  }

  /** The tenants to plan for; none unless this server leads. */
  private List<String> tenants() throws InterruptedException {
    if (!isLeader.getAsBoolean() || documents.tenants().isEmpty()) {
      return List.of();
    }
    host.awaitApplied();
    return documents.tenants();
  }

  /** Makes every available store's expiry match the rules. */
  public void extend() throws InterruptedException {
    extensions.update(tenants());
  }

  /**
   * Appends decisions for the data that is due, as many as the stores have room for.
   *
   * @return the number of decisions
   */
  public int thin() throws InterruptedException {
    dueBytes = 0;
    decided = 0;

    failures.values().removeIf(failure -> failure.retryUnixNanos <= host.trustedUnixNanos());
    List<String> tenants = tenants();
    Set<String> blocked = new HashSet<>(tenants);
    for (String tenant : tenants) {
      thinnings.run(
          tenant,
          _ -> {
            if (thin(tenant)) {
              blocked.remove(tenant);
            }
          });
    }
    progress = new Progress(dueBytes, blocked.size());
    return decided;
  }

  /** Returns false if something blocks the tenant's thinning. */
  private boolean thin(String tenant) throws InterruptedException {
    TenantRules rules = documents.read(tenant);
    if (!rules.needsThinning()) {
      return true;
    }
    States states;
    try (SearchBudget budget = Decisions.budget(isLeader)) {
      states = methods.states(shards, Decisions.strong(tenant, budget));
    } catch (StatusRuntimeException e) {
      // GetRetentionStatus reports an unavailable shard by itself.
      return false;
    }
    if (!RetentionStatus.blockers(rules, states).isEmpty()) {
      return false;
    }
    for (RuleSignal signal : RuleSignal.values()) {
      for (Partial<State> shard : states.shards()) {
        Schedule schedule = new Schedule(rules, signal, shard.value().earlyThinnings());
        Decisions.Target target = new Decisions.Target(tenant, shard.shard(), rules, schedule);
        if (signal == RuleSignal.METRICS) {
          thinSeries(target, shard.value().metrics());
        } else {
          thinPages(target, shard.value().pages(signal), states);
        }
      }
    }
    return finishRound(tenant, rules) && RetentionStatus.failingRewrites(states).isEmpty();
  }

  private void thinSeries(Decisions.Target target, SeriesThinningStatus status)
      throws InterruptedException {
    for (SeriesThinningStatus.Day day : status.days()) {
      Optional<Duration> age = target.schedule().dueAt(day);
      dueBytes += age.isPresent() ? day.sizeBytes() : 0;
      Unit unit = unit(target, day.startUnixNanos());
      if (age.isPresent() && !failures.containsKey(unit)) {
        try {
          decisions.thinSeries(target, day, age.get()).ifPresent(this::report);
        } catch (RuntimeException e) {
          fail(unit, e);
        }
      }
    }
  }

  private void thinPages(Decisions.Target target, ThinningStatus status, States states)
      throws InterruptedException {
    Schedule schedule = target.schedule();
    List<Run> units = Schedule.units(status);
    dueBytes +=
        units.stream().filter(it -> schedule.dueAt(it).isPresent()).mapToLong(Run::sizeBytes).sum();
    long pending = units.stream().filter(Run::isPending).map(Run::decidedNanos).distinct().count();
    Deque<List<Run>> due =
        new ArrayDeque<>(
            schedule.due(
                units.stream().filter(it -> !failures.containsKey(unit(target, it.lastOffset())))));
    while (!due.isEmpty() && pending < PENDING_DECISIONS_MAX) {
      List<Run> next = due.removeFirst();
      try {
        decisions
            .thinPages(target, next.stream().reduce(Run::plus).orElseThrow(), states)
            .ifPresent(this::report);
        pending++;
      } catch (RuntimeException e) {
        // A scan of less data may stay within its limits, or avoid a corrupt partition.
        if (next.size() > 1) {
          due.addFirst(next.subList(next.size() / 2, next.size()));
          due.addFirst(next.subList(0, next.size() / 2));
        } else {
          fail(unit(target, next.getFirst().lastOffset()), e);
          pending++;
        }
      }
    }
  }

  private static Unit unit(Decisions.Target target, long position) {
    return new Unit(target.tenant(), target.schedule().policy.signal(), target.shard(), position);
  }

  private void report(Decision decision) {
    decided++;
    listener.accept(decision);
  }

  private void fail(Unit unit, RuntimeException error) {
    if (!isLeader.getAsBoolean()) {
      return;
    }
    String reason =
        "thinning of %s on shard %d has failed: %s"
            .formatted(
                unit.signal.text(), unit.shard, CallFailure.of(error).getStatus().getDescription());
    log.atWarn().addKeyValue("tenant", unit.tenant).log("{}; it will be retried", reason);
    failures.put(
        unit,
        new Failure(
            host.trustedUnixNanos() + RETRY_DELAY.toNanos(),
            new Blocker(reason, Remedy.REPAIR_THINNING)));
  }

  /**
   * Publishes the tenant's failures, deletes its expired kept traces, and returns true without
   * failures.
   */
  private boolean finishRound(String tenant, TenantRules rules) throws InterruptedException {
    List<Blocker> reasons = new ArrayList<>();
    failures.forEach((unit, failure) -> {
      if (unit.tenant.equals(tenant)) {
        reasons.add(failure.reason);
      }
    });
    if (isLeader.getAsBoolean()) {
      documents.saveFailures(tenant, reasons);
      for (KeptTrace trace : documents.keptTraces().all(tenant).values()) {
        if (trace.getUntilUnixNano() <= rules.nowUnixNanos()) {
          documents.keptTraces().delete(tenant, trace.getTraceId());
        }
      }
    }
    return reasons.isEmpty();
  }
}
