package io.heliograph.analysis.slo;

import static io.heliograph.analysis.slo.EventQueries.NANOS_PER_MILLI;
import static io.heliograph.analysis.slo.objective.ThresholdBucket.BAD;
import static io.heliograph.analysis.slo.objective.ThresholdBucket.GOOD;
import static io.heliograph.analysis.slo.objective.ThresholdBucket.UNKNOWN;

import com.google.common.collect.Comparators;
import io.heliograph.analysis.slo.objective.Objective;
import io.heliograph.analysis.slo.objective.SloSeries;
import io.heliograph.analysis.slo.objective.ThresholdBucket;
import io.heliograph.api.v1.Slo;
import io.heliograph.base.tenant.ServiceId;
import io.heliograph.documentstore.DocumentStore;
import io.heliograph.metricstore.span.SpanSteps;
import io.heliograph.query.alert.AlertDocuments;
import io.heliograph.query.alert.AlertQueries;
import io.heliograph.query.call.Call;
import io.heliograph.query.call.CallShards;
import io.heliograph.query.document.DocumentChanges;
import io.heliograph.query.document.MessageDocuments;
import io.heliograph.query.shard.Shards;
import io.heliograph.query.spans.Traces;
import io.heliograph.query.team.Teams;
import io.heliograph.storage.budget.SearchBudgetExceededException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Writes the counts that SLOs take from spans as metrics, so that they outlast the spans: all
 * counts of intervals, and the backfill of a {@link ThresholdBucket}.
 *
 * <p>It compares the spans with the stored metrics, and writes what differs. It therefore needs no
 * durable state, and fills the gap after a restart or a change of the leader. Thread-safe for
 * different tenants.
 */
public final class SloRecorder {

  /** How often to call {@link #record}. A new SLO's rules lack its past until then. */
  public static final Duration INTERVAL = Duration.ofSeconds(10);

  /** The pause between two visits of an SLO grows with its age, up to this. */
  private static final Duration PAUSE_MAX = Duration.ofMinutes(2);

  /** After a query limit, so that one SLO does not use up every round of its tenant. */
  private static final Duration LIMIT_PAUSE = Duration.ofHours(1);

  /** Later visits compare only this much, because the result cache keeps four ranges per query. */
  private static final Duration COMPARED = Duration.ofDays(14);

  private static final long CACHE_BYTES = 32 << 20;
  private static final long SEARCH_STEP = Duration.ofMinutes(5).toMillis();

  /** Appends OTLP metrics to the ingest log, and throws if they are not durable. */
  @FunctionalInterface
  public interface Sink {
    void write(String tenant, byte[] metrics);
  }

  /** Times are Unix milliseconds. */
  private record Visits(long first, long next, boolean hasComparedAll) {}

  private final SloSources all;
  private final DocumentStore store;
  private final MessageDocuments<Slo> documents;
  private final Teams teams;
  private final Sink sink;
  private final Map<String, Map<Slo, Visits>> visitsByTenant = new ConcurrentHashMap<>();

  public SloRecorder(
      Shards shards, DocumentStore store, DocumentChanges changes, InstantSource clock, Sink sink) {
    this.all = SloSources.of(new AlertQueries(shards, clock), CACHE_BYTES);
    this.store = store;
    this.documents =
        new MessageDocuments<>(AlertDocuments.SLO, Slo.getDefaultInstance(), store, changes);
    this.teams = new Teams(store);
    this.sink = sink;
  }

  /** The tenants with an SLO that counts in spans. */
  public List<String> tenants() {
    List<String> tenants = store.tenants().stream().filter(one -> !slos(one).isEmpty()).toList();
    visitsByTenant.keySet().retainAll(tenants);
    return tenants;
  }

  private List<Slo> slos(String tenant) {
    return documents.all(tenant).values().stream()
        .filter(slo -> slo.hasInterval() || ThresholdBucket.isNeeded(slo))
        .distinct()
        .toList();
  }

  /**
   * Records the SLOs that are due. The local stores must have applied all acknowledged spans.
   *
   * @param whole may read the whole tenant
   */
  public void record(Call whole) {
    long now = all.clock().millis();
    List<Slo> slos = slos(whole.tenant());
    Map<Slo, Visits> visits = visitsByTenant.computeIfAbsent(whole.tenant(), _ -> new HashMap<>());
    visits.keySet().retainAll(slos);
    slos.forEach(slo -> visits.putIfAbsent(slo, new Visits(now, now, false)));
    // A clock that was ahead must not postpone a visit.
    List<Map.Entry<Slo, Visits>> due =
        visits.entrySet().stream()
            .filter(one ->
                one.getValue().next <= now || one.getValue().next > now + LIMIT_PAUSE.toMillis())
            .sorted(Comparator.comparingLong(one -> one.getValue().next))
            .toList();
    for (Map.Entry<Slo, Visits> one : due) {
      Visits last = one.getValue();
      long next = now + Math.clamp((now - last.first) / 2, 0, PAUSE_MAX.toMillis());
      one.setValue(new Visits(last.first, next, last.hasComparedAll));
      try {
        boolean isDone =
            record(whole, one.getKey(), all.sharedBy(due.size()), last.hasComparedAll, now);
        one.setValue(new Visits(last.first, isDone ? next : now, isDone));
      } catch (SearchBudgetExceededException e) {
        // It goes first in the next round, unless it had the whole budget in this one.
        next = one.equals(due.getFirst()) ? now + LIMIT_PAUSE.toMillis() : 0;
        one.setValue(new Visits(last.first, next, last.hasComparedAll));
        throw e;
      } catch (IllegalArgumentException _) {
        // The SLO is invalid or its team is gone, which its status reports.
      }
    }
  }

  /**
   * @param now the start of the round. Later spans may be in the metrics, but not yet indexed
   * @return false if more is left to record at once
   */
  private boolean record(
      Call whole, Slo slo, SloSources sources, boolean hasComparedAll, long now) {
    Objective objective = Objective.of(slo);
    Call call =
        new Call(whole.scope(), whole.budget(), true, new CallShards(CallShards.Policy.STRONG));
    Duration period = SloSeries.period(slo);
    Duration reach = hasComparedAll ? Comparators.min(period, COMPARED) : period;
    long start = Math.clamp(sources.oldestSpan(call) - 1, now - reach.toMillis(), now);
    if (slo.hasInterval()) {
      recordIntervals(teams.restrict(call, slo.getTeam()), objective, sources, start, now);
      return true;
    }
    boolean isDone = true;
    for (ServiceId service :
        new Traces(sources.shards()).serviceNames(call).find(slo.getService())) {
      ThresholdBucket bucket = objective.bucket().orElseThrow().of(service.qualified());
      EventQueries queries = new EventQueries(sources, call, objective);
      long first = Math.floorDiv(start, SEARCH_STEP) * SEARCH_STEP;
      long last = Math.ceilDiv(now, SEARCH_STEP) * SEARCH_STEP;
      for (CountedSteps steps : EventQueries.runs(call, first, last, SEARCH_STEP)) {
        isDone &= backfill(sources, queries, bucket, service, steps, now);
      }
    }
    return isDone;
  }

  private void recordIntervals(
      Call call, Objective objective, SloSources sources, long start, long now) {
    String team = objective.slo().getTeam();
    String owner = team.isEmpty() ? "" : teams.details(call.tenant(), team).seriesOwner(team);
    IntervalHistory history = new IntervalHistory(sources, objective);
    long step = IntervalHistory.STEP.toMillis();
    long first = Math.floorDiv(start, step) * step;
    long last = Math.floorDiv(now - objective.delay().toMillis(), step) * step;
    for (CountedSteps steps : EventQueries.runs(call, first, last, step).reversed()) {
      List<IntervalHistory.Step> read =
          history.read(new EventQueries(sources, call, objective), steps);
      long removedUntil = history.removedUntil(call);
      RecordedCounts counts =
          RecordedCounts.ofIntervals(objective.intervals().orElseThrow().id(team), owner);
      for (int i = 0; i < steps.count(); i++) {
        IntervalHistory.Step one = read.get(i);
        // Zeros show later that a step had no intervals, and has not lost them.
        boolean isWhole =
            one.isStored() || (!one.events().isEmpty() && steps.start(i) >= removedUntil);
        if (isWhole && one.recorded().filter(it -> isSame(it, one.events())).isEmpty()) {
          counts.add(steps, i, one.events());
        }
      }
      counts.writeTo(sink, call.tenant());
    }
  }

  private static boolean isSame(Events one, Events other) {
    return Math.abs(one.total() - other.total()) + Math.abs(one.bad() - other.bad())
        < ThresholdCounter.REQUESTS_MIN;
  }

  /** Finds the long steps whose backfill is missing or too high. Returns false if it left some. */
  private boolean backfill(
      SloSources sources,
      EventQueries queries,
      ThresholdBucket bucket,
      ServiceId service,
      CountedSteps steps,
      long now) {
    double[] unread = errors(queries, bucket, steps, missed(queries, bucket, steps));
    if (Arrays.stream(unread).allMatch(one -> one < ThresholdCounter.REQUESTS_MIN)) {
      return true;
    }
    List<Events> requests = queries.count(bucket.requests().indicator(), steps);
    List<CountedSteps> runs = ThresholdCounter.runs(sources, steps, unread, requests);
    Call uncached = EventQueries.uncached(steps.call());
    for (CountedSteps run : runs) {
      long step = SpanSteps.STEP_NANOS / NANOS_PER_MILLI;
      for (CountedSteps fine :
          EventQueries.runs(uncached, run.start(), Math.min(run.end(), now - now % step), step)
              .reversed()) {
        writeBackfill(sources, queries, bucket, service, fine);
      }
    }
    double scanned =
        runs.stream()
            .flatMap(run ->
                requests.subList(steps.indexOf(run), steps.indexOf(run) + run.count()).stream())
            .mapToDouble(Events::total)
            .sum();
    return scanned < sources.scannedRequestsMax() || !queries.warnings().isEmpty();
  }

  /** The requests of the bucket whose outcome span metrics have not counted. */
  private static double[] missed(EventQueries queries, ThresholdBucket bucket, CountedSteps steps) {
    return queries.values(bucket.without(bucket.ingested(GOOD), bucket.ingested(BAD)), steps);
  }

  /**
   * By how many requests the backfill of each step is wrong. It can also be too high: a server span
   * stops being a request when the span of its proxy arrives.
   */
  private static double[] errors(
      EventQueries queries, ThresholdBucket bucket, CountedSteps steps, double[] missed) {
    double[] errors = queries.values(bucket.backfilled(), steps);
    Arrays.setAll(errors, i -> Math.abs(Math.max(0, missed[i]) - errors[i]));
    return errors;
  }

  /** Writes the steps of span metrics, so that the counts add up in any range. */
  private void writeBackfill(
      SloSources sources,
      EventQueries queries,
      ThresholdBucket bucket,
      ServiceId service,
      CountedSteps steps) {
    double[] missed = missed(queries, bucket, steps);
    double[] errors = errors(queries, bucket, steps, missed);
    double[] good = queries.values(bucket.ingested(GOOD), steps);
    double[] bad = queries.values(bucket.ingested(BAD), steps);
    List<Events> stored = ThresholdCounter.stored(sources, queries, bucket, steps);
    RecordedCounts counts = RecordedCounts.ofRequests(bucket, service);
    for (int i = 0; i < steps.count(); i++) {
      Events found = ThresholdCounter.outcome(missed[i], stored.get(i), good[i], bad[i]);
      // After a warning, spans that were not found may be readable later.
      if (errors[i] >= ThresholdCounter.REQUESTS_MIN
          && (!found.isEmpty() || queries.warnings().isEmpty())) {
        counts.add(steps, i, found);
        counts.add(steps, i, UNKNOWN, Math.max(0, missed[i]) - found.total());
      }
    }
    counts.writeTo(sink, steps.call().tenant());
  }
}
