package io.heliograph.retention;

import static io.heliograph.query.QueryFixture.TENANT;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.Iterables;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Multimaps;
import com.google.common.collect.Sets;
import io.heliograph.api.v1.GetRetentionStatusRequest;
import io.heliograph.api.v1.KeepTraceRequest;
import io.heliograph.api.v1.KeptTrace;
import io.heliograph.api.v1.ListKeptTracesRequest;
import io.heliograph.api.v1.ListRetentionRulesRequest;
import io.heliograph.api.v1.ListRetentionRulesResponse;
import io.heliograph.api.v1.ReleaseTraceRequest;
import io.heliograph.api.v1.SignalRetention;
import io.heliograph.base.shard.Periods;
import io.heliograph.base.shard.ShardMap;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.Telemetry;
import io.heliograph.query.shard.LocalShard;
import io.heliograph.storage.thinning.ThinningStatus;
import io.heliograph.storage.thinning.TraceSet;
import io.heliograph.testkit.Rounds;
import io.heliograph.testkit.Seeds;
import io.heliograph.tracestore.span.TraceId;
import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.trace.v1.Span;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Compares the stored items with a plain evaluation of random rules, while time passes, spans
 * arrive late, shards are added and servers restart.
 */
class RetentionRandomizedTest {

  private static final int TRACES_PER_STEP = 16;
  private static final int STEPS_WITH_DATA = 4;

  /** A span or log record. */
  private static final class Item {
    final long id;
    final boolean isSpan;
    final long trace;
    final String name;
    final boolean isMarked;
    final long receivedUnixNanos;
    int shard;

    /** Whether the rules have allowed its removal at some time. */
    boolean mayBeGone;

    /**
     * @param name of a span, or of a record's service
     * @param isMarked whether a span has failed, or a record has the level debug
     */
    Item(
        long id,
        boolean isSpan,
        long trace,
        String name,
        boolean isMarked,
        long receivedUnixNanos) {
      this.id = id;
      this.isSpan = isSpan;
      this.trace = trace;
      this.name = name;
      this.isMarked = isMarked;
      this.receivedUnixNanos = receivedUnixNanos;
    }
  }

  /**
   * @param test of a trace's spans, or of a list with one record
   */
  private record Condition(String signal, String filter, Predicate<List<Item>> test) {}

  private static final List<Condition> CONDITIONS =
      List.of(
          new Condition("traces", "", _ -> true),
          new Condition("traces", "{ status = error }", any(span -> span.isMarked)),
          new Condition("traces", "{ name = \"health\" }", any(span -> span.name.equals("health"))),
          new Condition(
              "traces",
              "{ name = \"order\" } && { name = \"late\" }",
              any(span -> span.name.equals("order")).and(any(span -> span.name.equals("late")))),
          new Condition("logs", "{service_name=\"audit\"}", any(it -> it.name.equals("audit"))),
          new Condition("logs", "{detected_level=\"debug\"}", any(it -> it.isMarked)),
          new Condition(
              "logs",
              "{service_name=~\"sh.*\"} != \"odd\"",
              any(it -> it.name.equals("shop") && it.id % 2 == 0)));

  private static Predicate<List<Item>> any(Predicate<Item> test) {
    return items -> items.stream().anyMatch(test);
  }

  private record PlainRule(Condition condition, double rate, int days) {

    boolean matches(String signal, long trace, List<Item> items) {
      TraceId id = Items.traceId(trace);
      return condition.signal.equals(signal)
          && !items.isEmpty()
          && condition.test.test(items)
          && TraceSet.isSampled(TraceSet.hash(id.high(), id.low()), rate);
    }
  }

  /** The rules and kept traces at some time. */
  private record Saved(Map<String, PlainRule> rules, Map<Long, Long> keptUntil) {}

  @ParameterizedTest
  @CsvSource({"1, false", "1, true", "3, false", "3, true"})
  @Tag("slow")
  void storedItems_areThoseOfAPlainEvaluation(
      int shards, boolean rulesChange, @TempDir Path directory) throws InterruptedException {
    SplittableRandom seeds = Seeds.random("retention rules " + shards + rulesChange);
    int removed = 0;
    for (int i = 0; i < Rounds.of(shards == 1 ? 2 : 1, 60); i++) {
      try (RetentionCluster cluster = new RetentionCluster(directory.resolve("" + i), shards)) {
        new History(seeds.split(), cluster, shards, rulesChange).run();
        removed += cluster.decisions.size();
      }
    }
    assertThat(removed).as("decisions").isPositive();
  }

  private static final class History {

    private final SplittableRandom random;
    private final RetentionCluster cluster;
    private final int shards;
    private final boolean rulesChange;
    private final List<Item> items = new ArrayList<>();
    private final ListMultimap<Long, Item> spansByTrace = ArrayListMultimap.create();
    private final NavigableMap<Long, Saved> history = new TreeMap<>();
    private final Map<String, PlainRule> rules = new TreeMap<>();
    private final Map<Long, Long> keptUntil = new TreeMap<>();
    private final Set<Long> everKept = new HashSet<>();
    private final Map<Long, Long> starts = new HashMap<>();
    private List<Long> awaitingLateSpans = List.of();

    History(SplittableRandom random, RetentionCluster cluster, int shards, boolean rulesChange) {
      this.random = random;
      this.cluster = cluster;
      this.shards = shards;
      this.rulesChange = rulesChange;
    }

    private long now() {
      return cluster.clock.unixNanos();
    }

    void run() throws InterruptedException {
      history.put(Long.MIN_VALUE, new Saved(Map.of(), Map.of()));
      cluster.servers().map(map(Periods.of(numbers(Math.max(1, shards - 1)))));
      for (int i = random.nextInt(3, 7); i > 0; i--) {
        saveRule("rule-" + i);
      }
      step(RetentionCluster.DELAY);
      for (int step = 0; step < 12; step++) {
        if (step == 2) {
          cluster.servers().map(map(cluster.servers().map().spans().then(now(), numbers(shards))));
        }
        if (step < STEPS_WITH_DATA) {
          send();
        }
        change(step);
        if (step == 3 || random.nextInt(12) == 0) {
          restartWithPendingDecisions();
        }
        step(Duration.ofHours(random.nextInt(7, 48)));
      }
      step(Duration.ofDays(30));
      assertThat(Sets.union(cluster.spans(), cluster.records())).isEmpty();
    }

    private static List<Integer> numbers(int count) {
      return IntStream.range(0, count).boxed().toList();
    }

    private ShardMap map(Periods spans) {
      ShardMap all = ShardMap.ofCount(shards);
      return new ShardMap(spans.all().size(), all.shards(), spans, all.logs(), all.points());
    }

    private void saveRule(String name) {
      Condition condition = CONDITIONS.get(random.nextInt(CONDITIONS.size()));
      boolean isSampled = condition.filter.isEmpty() || random.nextInt(4) == 0;
      int days = List.of(1, 2, 5, 8, 12).get(random.nextInt(5));
      PlainRule rule = new PlainRule(condition, isSampled ? 0.4 : 1, days);
      cluster.save(
          name, RetentionCluster.json(condition.signal, condition.filter, rule.rate, days + "d"));
      rules.put(name, rule);
    }

    private void change(int step) {
      String name = "rule-" + random.nextInt(1, 7);
      if (rulesChange && random.nextBoolean()) {
        if (rules.containsKey(name) && random.nextBoolean()) {
          cluster.delete(name);
          rules.remove(name);
        } else {
          saveRule(name);
        }
      }
      if (step == 1) {
        long trace = (long) starts.size() - random.nextInt(TRACES_PER_STEP);
        var request = KeepTraceRequest.newBuilder().setTraceId(Items.traceId(trace).toString());
        KeptTrace kept = cluster.api().keepTrace(request.setPeriod("14d").build()).getTrace();
        keptUntil.put(trace, kept.getUntilUnixNano());
        everKept.add(trace);
      } else if (rulesChange && !keptUntil.isEmpty() && random.nextInt(8) == 0) {
        String id = Items.traceId(Iterables.getOnlyElement(keptUntil.keySet())).toString();
        if (cluster
                .api()
                .listKeptTraces(ListKeptTracesRequest.getDefaultInstance())
                .getTracesCount()
            > 0) {
          var _ =
              cluster.api().releaseTrace(ReleaseTraceRequest.newBuilder().setTraceId(id).build());
        }
        keptUntil.clear();
      }
    }

    private void send() {
      List<Item> batch = new ArrayList<>();
      awaitingLateSpans.forEach(
          trace -> batch.add(item(true, trace, "late", random.nextBoolean())));
      awaitingLateSpans = new ArrayList<>();
      for (int i = 0; i < TRACES_PER_STEP; i++) {
        long trace = starts.size() + 1L;
        starts.put(trace, now() - random.nextLong(Duration.ofMinutes(1).toNanos()));
        batch.add(item(true, trace, random.nextInt(3) == 0 ? "health" : "order", false));
        batch.add(item(true, trace, "query", random.nextInt(4) == 0));
        batch.add(item(false, trace, "shop", random.nextBoolean()));
        batch.add(
            item(false, trace, random.nextBoolean() ? "audit" : "shop", random.nextBoolean()));
        if (random.nextInt(4) == 0) {
          awaitingLateSpans.add(trace);
        }
      }
      for (int shard = 0; shard < shards; shard++) {
        send(shard, batch);
      }
      cluster.servers().tick();
    }

    private Item item(boolean isSpan, long trace, String name, boolean isMarked) {
      Item item = new Item(items.size() + 1L, isSpan, trace, name, isMarked, now());
      TraceId id = Items.traceId(trace);
      item.shard =
          isSpan
              ? cluster.servers().map().homesOfTrace(TENANT, id.high(), id.low()).getFirst()
              : random.nextInt(shards);
      items.add(item);
      if (isSpan) {
        spansByTrace.put(trace, item);
      }
      return item;
    }

    private void send(int shard, List<Item> batch) {
      List<Span.Builder> spans = new ArrayList<>();
      ListMultimap<String, LogRecord> records = ArrayListMultimap.create();
      for (Item item : batch) {
        long start = starts.getOrDefault(item.trace, 0L);
        if (item.shard == shard && item.isSpan) {
          spans.add(Items.span(item.id, item.trace, item.name, start, item.isMarked));
        } else if (item.shard == shard) {
          records.put(item.name, Items.record(item.id, item.trace, start, item.isMarked).build());
        }
      }
      cluster.servers().send(shard, Signal.TRACES, TENANT, Items.spans(spans));
      for (String service : records.keySet()) {
        cluster
            .servers()
            .send(shard, Signal.LOGS, TENANT, Telemetry.logs(service, records.get(service)));
      }
    }

    private void restartWithPendingDecisions() throws InterruptedException {
      history.put(now(), new Saved(Map.copyOf(rules), Map.copyOf(keptUntil)));
      cluster.planner().extend();
      cluster.advance(Duration.ofHours(20));
      markRemovable();
      var _ = cluster.planner().thin();
      cluster.restart();
    }

    private void step(Duration time) throws InterruptedException {
      history.put(now(), new Saved(Map.copyOf(rules), Map.copyOf(keptUntil)));
      cluster.pass(time);
      // The end of an extension drops partitions at the next frame.
      cluster.advance(Duration.ZERO);
      markRemovable();
      Set<Long> stored = Sets.union(cluster.spans(), cluster.records());
      ListRetentionRulesResponse listed =
          cluster.api().listRetentionRules(ListRetentionRulesRequest.getDefaultInstance());
      for (Item item : items) {
        String context =
            "item %d of trace %d at %s: %s".formatted(item.id, item.trace, age(item), history);
        if (!item.mayBeGone) {
          assertThat(stored).as(context).contains(item.id);
        } else if (!rulesChange && mustBeGone(item, listed.getSignals(item.isSpan ? 0 : 1))) {
          assertThat(stored).as(context).doesNotContain(item.id);
        }
      }
      for (List<Item> spans : Multimaps.asMap(spansByTrace).values()) {
        assertThat(stored.contains(spans.get(0).id))
            .as("whole")
            .isEqualTo(stored.contains(spans.get(1).id));
      }
      cluster
          .servers()
          .forEachServer(server -> {
            LocalShard shard = server.shards().local();
            assertThat(
                    List.of(
                        shard.traces().thinningStatus(TENANT), shard.logs().thinningStatus(TENANT)))
                .flatMap(ThinningStatus::partitions)
                .allMatch(partition -> partition.rewrites() <= 2 || partition.rows() == 0);
          });
      assertThat(cluster.api().getRetentionStatus(GetRetentionStatusRequest.getDefaultInstance()))
          .matches(status -> status.getBlockersCount() == 0, "no blockers")
          .matches(
              status -> status.getThinningsList().stream().noneMatch(it -> it.hasDue()),
              "none due");
    }

    private Duration age(Item item) {
      return Duration.ofNanos(now() - item.receivedUnixNanos);
    }

    /** The removal of a span can end a match, and so allow further removals. */
    private void markRemovable() {
      long since = history.floorKey(now() - RetentionCluster.DELAY.toNanos());
      Collection<Saved> inForce = history.tailMap(since).values();
      for (boolean hasChanged = true; hasChanged; ) {
        hasChanged = false;
        for (Item item : items) {
          if (!item.mayBeGone && inForce.stream().noneMatch(saved -> keeps(saved, item))) {
            item.mayBeGone = true;
            hasChanged = true;
          }
        }
      }
    }

    private boolean keeps(Saved saved, Item item) {
      List<Item> all = spansByTrace.get(item.trace);
      List<Item> certain = all.stream().filter(span -> !span.mayBeGone).toList();
      return saved.keptUntil.getOrDefault(item.trace, 0L) > now()
          || period(saved.rules.values(), item, certain, all).compareTo(age(item)) > 0;
    }

    /**
     * @param keeping the spans on which rules must match to keep the item
     * @param expiring the spans on which rules must match to shorten its period
     */
    private static Duration period(
        Collection<PlainRule> rules, Item item, List<Item> keeping, List<Item> expiring) {
      int ofTrace = days(rules, "traces", item, keeping).max().orElse(0);
      if (!item.isSpan) {
        int own =
            days(rules, "logs", item, List.of(item))
                .max()
                .orElse((int) RetentionCluster.LOGS.toDays());
        return Duration.ofDays(Math.max(own, ofTrace));
      }
      int shortest =
          days(rules, "traces", item, expiring)
              .reduce((int) RetentionCluster.TRACES.toDays(), Math::min);
      return Duration.ofDays(ofTrace > 0 ? ofTrace : shortest);
    }

    private static IntStream days(
        Collection<PlainRule> rules, String signal, Item item, List<Item> items) {
      return rules.stream()
          .filter(it -> it.matches(signal, item.trace, items))
          .mapToInt(PlainRule::days);
    }

    /** A kept trace holds its partitions, and a trace in several partitions stays to the end. */
    private boolean mustBeGone(Item item, SignalRetention signal) {
      List<Item> spans = spansByTrace.get(item.trace);
      long period = period(rules.values(), item, spans, spans).toNanos();
      long end =
          signal.getThinningAgeNanosList().stream()
              .filter(age -> age >= period && spans.size() == 2)
              .findFirst()
              .orElse(signal.getExpiryNanos());
      boolean isHeld =
          items.stream()
              .filter(other -> everKept.contains(other.trace))
              .anyMatch(other ->
                  other.trace == item.trace
                      || (end == signal.getExpiryNanos()
                          && other.receivedUnixNanos == item.receivedUnixNanos));
      return !isHeld && age(item).toNanos() > end;
    }
  }
}
