package io.heliograph.tracestore;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import com.google.common.primitives.Longs;
import com.google.protobuf.ByteString;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.base.warning.Warning;
import io.heliograph.storage.aggregate.Aggregation;
import io.heliograph.storage.budget.Attempt;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.rollup.RollupReader;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.testkit.Rounds;
import io.heliograph.testkit.Seeds;
import io.heliograph.testkit.fs.FaultFileSystem;
import io.heliograph.tracestore.copy.CopySources;
import io.heliograph.tracestore.extract.JoinedSpans;
import io.heliograph.tracestore.extract.NeededSpans;
import io.heliograph.tracestore.extract.Projection;
import io.heliograph.tracestore.read.TraceReads;
import io.heliograph.tracestore.search.JoinScan;
import io.heliograph.tracestore.search.TraceIdRollup;
import io.heliograph.tracestore.search.TraceJoin;
import io.heliograph.tracestore.span.SpanField;
import io.heliograph.tracestore.span.TraceId;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.resource.v1.Resource;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import io.opentelemetry.proto.trace.v1.ScopeSpans;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Status;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A join of bounding spans gives each trace the duration, failure and root of the reference,
 * wherever and whenever its fragments are stored, and however much the rollup of trace IDs covers.
 */
class BoundingSpansRandomizedTest {

  private static final long BASE = RandomTraces.BASE_UNIX_NANOS;
  private static final long SECOND = 1_000_000_000L;
  private static final long HOUR = 3_600 * SECOND;
  private static final Field STATUS = SpanField.STATUS.field();
  private static final Field PARENT = SpanField.PARENT_SPAN_ID.field();
  private static final Field SERVICE = SpanField.SERVICE.field();
  private static final Filter ROOTS = Filter.not(Filter.exists(PARENT));
  private static final Projection FIELDS =
      Projection.of(List.of(STATUS, PARENT, SpanField.DURATION.field()));

  private final SplittableRandom random = Seeds.random("BoundingSpansRandomizedTest");
  private final ReferenceTraces reference = new ReferenceTraces();
  private int traceCount;
  private int spanCount;

  /** A span, as far as the fields of its trace depend on it. */
  private record Row(
      long id, long start, long end, boolean isFailed, boolean hasParent, boolean isCounted) {}

  /** The fields of a trace, and the IDs of its counted spans. */
  private record Fields(long start, long end, boolean isFailed, long root, List<Long> counted) {

    static Fields of(List<Row> rows) {
      Comparator<Row> rootFirst =
          Comparator.comparing(Row::hasParent)
              .thenComparingLong(Row::start)
              .thenComparingLong(Row::id);
      return new Fields(
          rows.stream().mapToLong(Row::start).min().orElseThrow(),
          rows.stream().mapToLong(row -> Math.max(row.start, row.end)).max().orElseThrow(),
          rows.stream().anyMatch(Row::isFailed),
          Collections.min(rows, rootFirst).id,
          rows.stream().filter(Row::isCounted).map(Row::id).sorted().toList());
    }
  }

  @Test
  @Tag("slow")
  void join_withLateFragmentsRetriesDeletionsAndRestarts_matchesTheReference() throws IOException {
    try (TestStore store = TestStore.inBothOrders(TestStore.SMALL, FaultFileSystem.create())) {
      for (int round = 0; round < Rounds.of(40, 200); round++) {
        List<TracesData> requests =
            Stream.generate(this::request).limit(random.nextInt(1, 5)).toList();
        requests.forEach(request -> send(store, request));
        store.pass(Duration.ofSeconds(random.nextInt(40)));
        switch (random.nextInt(8)) {
          // Without its first resource, a retry is not recognized by its digest.
          case 0 -> send(store, requests.getFirst().toBuilder().removeResourceSpans(0).build());
          case 1 -> store.reopen();
          case 2 -> store.changeLanes(random);
          case 3 -> delete(store, ofService(random.nextInt(3)), range());
          default -> store.store().rollups().updateAll(List.of(TraceIdRollup.INSTANCE));
        }
        store.pass(Duration.ofSeconds(1));
        for (int i = 0; i < 3; i++) {
          check(store);
        }
      }
    }
  }

  @Test
  void join_withTheRollup_opensOnlyThePagesNearItsFragments() throws IOException {
    try (TestStore store = new TestStore(TestStore.SMALL, FaultFileSystem.create())) {
      for (int hour = 0; hour < 12; hour++) {
        TracesData.Builder request = TracesData.newBuilder();
        for (int trace = 40 * hour; trace < 40 * hour + 40; trace++) {
          request.addResourceSpans(
              spans(0, List.of(span(trace, BASE + hour * HOUR).clearParentSpanId().build())));
        }
        if (hour == 9) {
          request.addResourceSpans(spans(0, List.of(span(7, BASE + hour * HOUR).build())));
        }
        send(store, request.build());
        store.pass(Duration.ofSeconds(20));
      }
      JoinScan scan = scan(new TimeRange(BASE, BASE + HOUR), Filter.ALL, ROOTS);
      LongSupplier pages =
          () ->
              store.read(budget -> {
                Map<TraceId, Fields> found = new ConcurrentHashMap<>();
                var _ =
                    store
                        .store()
                        .join(TenantScope.all(TestStore.TENANT), scan, budget, into(found));
                assertThat(found).isEqualTo(expected(scan, ServiceScope.ALL));
                return budget.statistics().pagesDecoded();
              });

      assertThat(pages.getAsLong()).isEqualTo(12);
      store.store().rollups().updateAll(List.of(TraceIdRollup.INSTANCE));
      assertThat(pages.getAsLong()).isEqualTo(2);
    }
  }

  @Test
  void attempt_thatCannotAffordDistantPartitions_looksOnlyNearItsRange_andWarns()
      throws IOException {
    try (TestStore store = new TestStore(TestStore.SMALL, FaultFileSystem.create())) {
      for (long start : List.of(BASE, BASE + 500 * SECOND, BASE + 9 * HOUR)) {
        Span span = span(0, start).clearParentSpanId().build();
        send(store, TracesData.newBuilder().addResourceSpans(spans(0, List.of(span))).build());
        store.pass(Duration.ofDays(1));
      }
      List<Warning> warning = List.of(Attempt.WITHOUT_DISTANT_SPANS);
      Duration tiny = Duration.ofNanos(1_000);

      assertThat(end(store, tiny, true, warning)).isBetween(BASE + 500 * SECOND, BASE + HOUR);
      assertThat(end(store, tiny, false, List.of())).isGreaterThanOrEqualTo(BASE + 9 * HOUR);
      assertThat(end(store, Duration.ofSeconds(30), true, List.of()))
          .isGreaterThanOrEqualTo(BASE + 9 * HOUR);
    }
  }

  /** The end of the only trace, as a join of its first minute sees it. */
  private static long end(
      TestStore store, Duration limit, boolean isAttempt, List<Warning> warnings) {
    JoinScan scan = scan(new TimeRange(BASE, BASE + 60 * SECOND), Filter.ALL, ROOTS);
    Map<TraceId, Fields> found = new ConcurrentHashMap<>();
    var limits = new SearchBudget.Limits(limit, Long.MAX_VALUE, Long.MAX_VALUE, 1 << 26);
    try (SearchBudget budget = new SearchBudget(limits, new MemoryBudget(1 << 26), () -> 0)) {
      if (isAttempt) {
        budget.begin(new Attempt(limit, false));
      }
      TenantScope scope = TenantScope.all(TestStore.TENANT);
      assertThat(store.store().join(scope, scan, budget, into(found)).warnings())
          .isEqualTo(warnings);
    }
    return Iterables.getOnlyElement(found.values()).end;
  }

  private void send(TestStore store, TracesData request) {
    reference.add(request);
    store.send(request);
  }

  private void delete(TestStore store, Filter filter, TimeRange range) {
    var outcome = store.delete(filter, range);
    while (!outcome.isDone()) {
      store.tick();
    }
    assertThat(outcome.join().count()).isEqualTo(reference.delete(filter, range));
  }

  /** Fragments of new and of earlier traces. One in five is hours away from its trace. */
  private TracesData request() {
    TracesData.Builder request = TracesData.newBuilder();
    for (int fragment = random.nextInt(2, 8); fragment > 0; fragment--) {
      int trace =
          traceCount == 0 || random.nextBoolean() ? traceCount++ : random.nextInt(traceCount);
      long start =
          BASE
              + trace * 20L * SECOND
              + (random.nextInt(5) == 0 ? random.nextLong(-3, 4) * HOUR : 0);
      List<Span> spans =
          Stream.generate(() -> span(trace, start).build()).limit(random.nextInt(1, 9)).toList();
      request.addResourceSpans(spans(random.nextInt(3), spans));
    }
    return request.build();
  }

  /** Starts are often equal, and some durations are negative. */
  private Span.Builder span(int trace, long earliest) {
    long start = earliest + random.nextInt(4) * SECOND;
    return Span.newBuilder()
        .setTraceId(ByteString.copyFrom(new TraceId(1, trace).toBytes().toArray()))
        .setSpanId(ByteString.copyFrom(Longs.toByteArray(++spanCount * 7_919L % 100_003)))
        .setParentSpanId(ByteString.copyFrom(Longs.toByteArray(random.nextInt(8))))
        .setStartTimeUnixNano(start)
        .setEndTimeUnixNano(start + random.nextLong(-SECOND, 5 * SECOND))
        .setStatus(
            Status.newBuilder().setCodeValue(random.nextInt(10) == 0 ? 2 : random.nextInt(2)));
  }

  private static ResourceSpans spans(int service, List<Span> spans) {
    KeyValue.Builder name =
        KeyValue.newBuilder()
            .setKey("service.name")
            .setValue(AnyValue.newBuilder().setStringValue("service-" + service));
    return ResourceSpans.newBuilder()
        .setResource(Resource.newBuilder().addAttributes(name))
        .addScopeSpans(ScopeSpans.newBuilder().addAllSpans(spans))
        .build();
  }

  private static Filter ofService(int service) {
    return Filter.equal(SERVICE, Value.of("service-" + service));
  }

  private TimeRange range() {
    long start = BASE + random.nextLong(20 * SECOND * traceCount);
    return new TimeRange(start, start + random.nextLong(1, 900 * SECOND));
  }

  private static JoinScan scan(TimeRange range, Filter filter, Filter needed) {
    return new JoinScan(
        range,
        filter,
        new NeededSpans(Filter.and(filter, needed), Filter.NONE, Filter.NONE, true),
        FIELDS);
  }

  private void check(TestStore store) {
    JoinScan scan =
        scan(
            random.nextInt(4) == 0 ? TimeRange.ALL : range(),
            random.nextBoolean() ? Filter.ALL : ofService(random.nextInt(3)),
            random.nextBoolean() ? ROOTS : Filter.ALL);
    ServiceScope scope =
        random.nextInt(4) == 0
            ? ServiceScope.of(List.of(), List.of("service-0", "service-1"))
            : ServiceScope.ALL;
    Map<TraceId, Fields> found = new ConcurrentHashMap<>();
    try (SearchBudget budget = store.budget();
        RollupReader reader =
            store.store().rollups().reader(new TenantScope(TestStore.TENANT, scope), budget)) {
      TraceReads reads = new TraceReads(reader, budget, CopySources.NONE);
      long partBytes = 1L << random.nextInt(13, 20);
      assertThat(TraceJoin.aggregate(reads, scan, into(found), partBytes).warnings()).isEmpty();
    }
    assertThat(found).as("%s", scan).isEqualTo(expected(scan, scope));
  }

  private static Aggregation<JoinedSpans, JoinedTables> into(Map<TraceId, Fields> found) {
    return JoinedTables.to(table -> {
      RowSet children = RowSet.none(table.rowCount());
      table.resolve(PARENT).forEach(ids -> children.or(ids.rows().of(RowSet.all(ids.count()))));
      for (int trace = 0; trace < table.traceCount(); trace++) {
        List<Row> rows =
            IntStream.range(table.firstRow(trace), table.firstRow(trace + 1))
                .filter(table.visible()::contains)
                .mapToObj(row -> row(table, row, children.contains(row)))
                .toList();
        if (!rows.isEmpty()) {
          assertThat(found.put(table.traceId(trace), Fields.of(rows))).isNull();
        }
      }
    });
  }

  private static Row row(JoinedSpans table, int row, boolean hasParent) {
    long start = table.starts().at(row);
    return new Row(
        table.spanId(row),
        start,
        start + table.durations().at(row),
        table.numbers(STATUS).at(row) == 2,
        hasParent,
        table.inRange().contains(row));
  }

  private Map<TraceId, Fields> expected(JoinScan scan, ServiceScope scope) {
    Map<TraceId, List<Row>> traces = new HashMap<>();
    for (SentSpan sent : Set.copyOf(reference.spans())) {
      Span span = sent.span();
      if (scope.isAll() || !ReferenceFilter.matches(ofService(2), sent)) {
        traces
            .computeIfAbsent(TraceId.at(span.getTraceId().toByteArray(), 0), _ -> new ArrayList<>())
            .add(
                new Row(
                    Longs.fromByteArray(span.getSpanId().toByteArray()),
                    span.getStartTimeUnixNano(),
                    span.getEndTimeUnixNano(),
                    span.getStatus().getCodeValue() == 2,
                    !ReferenceFilter.matches(ROOTS, sent),
                    scan.range().contains(span.getStartTimeUnixNano())
                        && ReferenceFilter.matches(scan.needed().filter(), sent)));
      }
    }
    return Maps.filterValues(
        Maps.transformValues(traces, Fields::of), trace -> !trace.counted.isEmpty());
  }
}
