package io.heliograph.retention;

import io.heliograph.api.v1.KeptTrace;
import io.heliograph.base.process.ProcessBudget;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.metricstore.SeriesThinningStatus;
import io.heliograph.metricstore.deletion.SeriesThinning;
import io.heliograph.query.call.Call;
import io.heliograph.query.call.CallShards;
import io.heliograph.query.shard.ShardCall;
import io.heliograph.query.shard.Shards;
import io.heliograph.retention.Policy.Stage;
import io.heliograph.retention.RetentionPlanner.Decision;
import io.heliograph.retention.Schedule.Run;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.storage.thinning.Selection;
import io.heliograph.storage.thinning.Thinning;
import io.heliograph.storage.thinning.ThinningStatus;
import io.heliograph.storage.thinning.TraceSet;
import io.heliograph.tracestore.span.TraceId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Makes one thinning decision and appends it to a shard's log.
 *
 * <p>Whether a rule keeps a span depends on its whole trace, which may be in other partitions and
 * shards. Replicas that evaluated the rule themselves would see different spans, and keep different
 * data. So the leader evaluates the rules once, with a strong read, and appends the result. Every
 * replica then removes the same rows.
 *
 * <p>Example: the partitions that end in the offsets (1,000, 5,000] reach the retention of 7 days,
 * and a rule keeps traces with errors for 90. The scan finds 2,000 such traces. Another 30 traces
 * have spans in several partitions, and would be left incomplete if those were thinned at different
 * times. A user keeps one more. The decision removes all spans in its time range except those of
 * these 2,031 traces.
 *
 * <p>A method returns empty if the rules or the leader changed meanwhile, and throws if it cannot
 * read everything that it needs. Thread-safe.
 */
final class Decisions {

  /** Two full sets of trace IDs, with their copies, fit in the memory. */
  private static final SearchBudget.Limits LIMITS =
      new SearchBudget.Limits(Duration.ofMinutes(10), Long.MAX_VALUE, 256L << 20);

  /** A scan may always read this many spans, which takes about a minute. */
  private static final long SCANNED_ROWS = 500_000_000;

  /** A partition's frames span six hours, and their timestamps are rarely an hour from these. */
  private static final Duration USUAL_PAST = Duration.ofHours(7);

  private static final Duration USUAL_FUTURE = Duration.ofHours(1);

  /** One signal of a tenant on one shard. */
  record Target(String tenant, int shard, TenantRules rules, Schedule schedule) {

    RuleSignal signal() {
      return schedule.policy.signal();
    }
  }

  private final RetentionHost host;
  private final Shards shards;
  private final RetentionDocuments documents;
  private final ShardRetention methods;
  private final BooleanSupplier isLeader;

  Decisions(
      RetentionHost host,
      Shards shards,
      RetentionDocuments documents,
      ShardRetention methods,
      BooleanSupplier isLeader) {
    this.host = host;
    this.shards = shards;
    this.documents = documents;
    this.methods = methods;
    this.isLeader = isLeader;
  }

  /** A budget whose work stays on the calling thread, and so has its priority. */
  static SearchBudget budget(BooleanSupplier isLeader) {
    return new SearchBudget(
        LIMITS,
        ProcessBudget.MEMORY.part(LIMITS.memoryBytes()),
        System::nanoTime,
        () -> !isLeader.getAsBoolean(),
        Runnable::run);
  }

  /** A call that sees all acknowledged data of other shards, or fails. */
  static Call strong(String tenant, SearchBudget budget) {
    return new Call(
        TenantScope.all(tenant), budget, false, new CallShards(CallShards.Policy.STRONG));
  }

  Optional<Decision> thinSeries(Target target, SeriesThinningStatus.Day day, Duration age)
      throws InterruptedException {
    try (SearchBudget budget = budget(isLeader)) {
      Call call = strong(target.tenant, budget);
      var request =
          new ShardRetention.SeriesDay(
              day.startUnixNanos(), target.schedule.policy.stage(age).ofSeries());
      SeriesThinning decision = run(call, target, ShardRetention.DECIDE_SERIES, request);
      if (unchangedRules(target).isEmpty()) {
        return Optional.empty();
      }
      var _ = run(call, target, methods.thinSeries, decision);
      return Optional.of(decided(target, age, Schedule.range(day), day.sizeBytes()));
    }
  }

  Optional<Decision> thinPages(Target target, Run run, ShardRetention.States states)
      throws InterruptedException {
    Stage stage = target.schedule.policy.stage(target.schedule.decisionAge(run));
    TimeRange range =
        Selections.traceFilters(List.of(stage)).isEmpty() ? run.events() : scanned(run, states);
    try (SearchBudget budget = budget(isLeader)) {
      Call call = strong(target.tenant, budget);
      Selections.Choice choice =
          Selections.of(
                  shards, call, sources(target), target.signal(), range, List.of(stage), false)
              .getFirst();
      // This must follow the scan, which may miss a matching span that arrives meanwhile. That
      // span puts its trace into a second partition, so the trace is kept as a split one.
      TraceSet split = splitTraces(call, target, run, range);
      Optional<TenantRules> rules = unchangedRules(target);
      if (rules.isEmpty()) {
        return Optional.empty();
      }
      TraceSet single = singleTraces(rules.get(), target.schedule.age(run));
      Selection kept =
          new Selection(
              TraceMatches.union(Stream.of(choice.kept().traces(), split, single)),
              choice.kept().traceSampleRate(),
              choice.kept().records());
      Thinning decision =
          new Thinning(
              run.afterOffset(), run.lastOffset(), stage.age(), range, choice.expired(), kept);
      var request = new ShardRetention.PageDecision(target.signal(), decision);
      var _ = run(call, target, methods.thinPages, request);
      return Optional.of(decided(target, stage.age(), range, run.sizeBytes()));
    }
  }

  /**
   * The range of a decision that needs a scan. One wrong timestamp must not make it read all
   * traces, so a range with too many spans is cut to the usual timestamps. The stores keep the rows
   * outside it.
   */
  private static TimeRange scanned(Run run, ShardRetention.States states) {
    TimeRange events = run.events();
    long rows =
        states.shards().stream()
            .flatMap(shard -> shard.value().traces().partitions().stream())
            .filter(it -> events.meets(it.minTimeUnixNanos(), it.maxTimeUnixNanos()))
            .mapToLong(ThinningStatus.Partition::rows)
            .sum();
    if (rows <= SCANNED_ROWS + run.rows() * states.shards().size()) {
      return events;
    }
    long start = run.lastFrames().startUnixNanos() - USUAL_PAST.toNanos();
    long end = run.lastFrames().endUnixNanos() + USUAL_FUTURE.toNanos();
    return new TimeRange(
        Math.clamp(events.startUnixNanos(), start, end),
        Math.clamp(events.endUnixNanos(), start, end));
  }

  /** The shards that report the traces of a shard's items. Only one of a trace's homes does. */
  private List<Integer> sources(Target target) {
    return target.signal() == RuleSignal.TRACES && shards.map().spans().isSingle()
        ? List.of(target.shard)
        : shards.numbers();
  }

  /** Partitions are rewritten one by one, so a trace in several of them stays in all. */
  private TraceSet splitTraces(Call call, Target target, Run run, TimeRange range) {
    boolean isLast = target.schedule.age(run).compareTo(target.schedule.policy.longest()) >= 0;
    var decision = new ShardRetention.DecisionRange(run.afterOffset(), run.lastOffset(), range);
    return target.signal() == RuleSignal.TRACES && !isLast
        ? run(call, target, ShardRetention.SPLIT_TRACES, decision)
        : TraceSet.EMPTY;
  }

  /** Reads the rules again, because a user may have extended them during the scan. */
  private Optional<TenantRules> unchangedRules(Target target) throws InterruptedException {
    host.awaitApplied();
    return Optional.of(documents.read(target.tenant))
        .filter(rules -> rules.inForce(target.signal()).equals(target.schedule.policy))
        .filter(rules -> rules.readErrors().isEmpty() && isLeader.getAsBoolean());
  }

  /** The traces that users keep, and until the longest period those that incidents cite. */
  private static TraceSet singleTraces(TenantRules rules, Duration age) {
    boolean keepsCited = rules.inForce(RuleSignal.TRACES).longest().compareTo(age) > 0;
    return TraceSet.of(
        Stream.concat(
                rules.keptTraces().map(KeptTrace::getTraceId),
                keepsCited ? rules.citedTraces().values().stream() : Stream.empty())
            .filter(id -> id.matches("\\p{XDigit}{32}"))
            .map(TraceId::ofHex)
            .mapToLong(id -> TraceSet.hash(id.high(), id.low()))
            .toArray());
  }

  private <Q, R> R run(Call call, Target target, ShardCall<Q, R> method, Q request) {
    return shards.one(call, target.shard, method, request).orElseThrow();
  }

  private static Decision decided(Target target, Duration age, TimeRange range, long sizeBytes) {
    return new Decision(target.tenant, target.signal(), target.shard, age, range, sizeBytes);
  }
}
