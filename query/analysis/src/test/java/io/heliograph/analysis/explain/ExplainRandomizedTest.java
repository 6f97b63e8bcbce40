package io.heliograph.analysis.explain;

import com.google.protobuf.Message;
import io.heliograph.analysis.AnalysisFixture;
import io.heliograph.api.v1.Condition;
import io.heliograph.api.v1.CorrelationServiceGrpc.CorrelationServiceBlockingStub;
import io.heliograph.api.v1.ExplainRequest;
import io.heliograph.api.v1.Filter;
import io.heliograph.api.v1.LogRecordSet;
import io.heliograph.api.v1.LogRecordSets;
import io.heliograph.api.v1.SpanSet;
import io.heliograph.api.v1.SpanSets;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.QueryFixture;
import io.heliograph.query.ShardedFixture;
import io.heliograph.query.Telemetry;
import io.heliograph.testkit.Seeds;
import io.opentelemetry.proto.common.v1.AnyValue;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The API's result matches an item-by-item comparison, whether items are live or in pages,
 * including late ones, and whether they are in one shard or in several.
 */
class ExplainRandomizedTest {

  private static final int SPAN_NANOS = 1_000_000;
  private static final int[] REQUESTS = {50, 4_000, 300, 5_000, 1};
  private static final int QUESTIONS = 5;
  private static final int LIMIT = 100;

  private final SplittableRandom random = Seeds.random("ExplainRandomizedTest");
  private final RandomItems items = new RandomItems(random, Telemetry.START_UNIX_NANOS, SPAN_NANOS);
  private final List<SentItem> sent = new ArrayList<>();

  @TempDir private Path directory;

  /**
   * One of the two sets, as a query and as a predicate.
   *
   * @param query the query, in the span or log query language
   */
  private record Choice(
      TimeRange range, Filter filter, String query, Predicate<SentItem> predicate) {

    boolean contains(SentItem item) {
      return item.unixNanos() >= range.getStartUnixNano()
          && item.unixNanos() < range.getEndUnixNano()
          && predicate.test(item);
    }
  }

  @Test
  @Tag("slow")
  void span_comparison_matches_the_reference() {
    check(Signal.TRACES, 3);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  @Tag("slow")
  void log_record_comparison_matches_the_reference(int shards) {
    check(Signal.LOGS, shards);
  }

  private void check(Signal signal, int shards) {
    try (ShardedFixture fixture = AnalysisFixture.cluster(directory, shards)) {
      CorrelationServiceBlockingStub api =
          fixture.front().stub(CorrelationServiceBlockingStub.class);
      for (int request = 0; request < REQUESTS.length; request++) {
        send(fixture, request % shards, signal, REQUESTS[request]);
        for (int i = 0; i < QUESTIONS; i++) {
          check(api, signal);
        }
      }
    }
  }

  private void send(ShardedFixture fixture, int shard, Signal signal, int count) {
    Message request =
        signal == Signal.TRACES ? items.spans(count, sent) : items.records(count, sent);
    fixture.send(shard, signal, QueryFixture.TENANT, request);
    fixture.advance(Duration.ofSeconds(random.nextInt(60)));
    fixture.tick();
  }

  private void check(CorrelationServiceBlockingStub api, Signal signal) {
    Choice selection = choice(signal, range());
    boolean hasBaseline = random.nextBoolean();
    Choice baseline = choice(signal, random.nextBoolean() ? selection.range() : range());
    ExplainRequest.Builder request =
        ExplainRequest.newBuilder().setLimit(LIMIT).setValueLimit(LIMIT);
    if (signal == Signal.TRACES) {
      SpanSets.Builder sets = SpanSets.newBuilder().setSelection(spans(selection));
      request.setSpans(hasBaseline ? sets.setBaseline(spans(baseline)) : sets);
    } else {
      LogRecordSets.Builder sets = LogRecordSets.newBuilder().setSelection(records(selection));
      request.setLogRecords(hasBaseline ? sets.setBaseline(records(baseline)) : sets);
    }
    Predicate<SentItem> rest =
        item ->
            !selection.contains(item)
                && item.unixNanos() >= selection.range().getStartUnixNano()
                && item.unixNanos() < selection.range().getEndUnixNano();
    new ReferenceExplanation(
            sent.stream().filter(selection::contains).toList(),
            sent.stream().filter(hasBaseline ? baseline::contains : rest).toList())
        .check(api.explain(request.build()));
  }

  private static SpanSet spans(Choice choice) {
    return SpanSet.newBuilder()
        .setRange(choice.range())
        .setFilter(choice.filter())
        .setQuery(choice.query())
        .build();
  }

  private static LogRecordSet records(Choice choice) {
    return LogRecordSet.newBuilder()
        .setRange(choice.range())
        .setFilter(choice.filter())
        .setQuery(choice.query())
        .build();
  }

  private TimeRange range() {
    int one = random.nextInt(SPAN_NANOS);
    int other = random.nextInt(SPAN_NANOS);
    boolean isWhole = random.nextBoolean();
    return TimeRange.newBuilder()
        .setStartUnixNano(Telemetry.START_UNIX_NANOS + (isWhole ? 0 : Math.min(one, other)))
        .setEndUnixNano(Telemetry.START_UNIX_NANOS + (isWhole ? SPAN_NANOS : Math.max(one, other)))
        .build();
  }

  private Choice choice(Signal signal, TimeRange range) {
    Filter filter = Filter.getDefaultInstance();
    String query = "";
    Predicate<SentItem> predicate = item -> true;
    if (random.nextInt(3) > 0) {
      AnyValue region = AnyValue.newBuilder().setStringValue("ldn").build();
      filter =
          Filter.newBuilder()
              .setCondition(
                  Condition.newBuilder()
                      .setAttribute("region")
                      .setComparison(io.heliograph.api.v1.Comparison.COMPARISON_EQUAL)
                      .setValue(region))
              .build();
      predicate = predicate.and(item -> item.has("ITEM/region", region));
    }
    if (random.nextBoolean()) {
      String field = signal == Signal.TRACES ? "duration" : "severity";
      query = signal == Signal.TRACES ? "{duration > 999ns}" : "severity:>=17";
      long least = signal == Signal.TRACES ? 1_000 : 17;
      predicate =
          predicate.and(item ->
              item.fields().getOrDefault(field, List.of()).stream()
                  .anyMatch(value -> value.getIntValue() >= least));
    }
    return new Choice(range, filter, query, predicate);
  }
}
