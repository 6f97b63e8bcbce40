package io.heliograph.query.traceql;

import com.google.common.collect.Lists;
import io.heliograph.api.v1.IntervalCounts;
import io.heliograph.api.v1.PercentileAccuracy;
import io.heliograph.api.v1.QueryTraceMetricsRequest;
import io.heliograph.api.v1.QueryTraceMetricsResponse;
import io.heliograph.api.v1.SamplingStatus;
import io.heliograph.api.v1.SpanExemplar;
import io.heliograph.api.v1.TraceMetricSeries;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.Bytes;
import io.heliograph.base.log.LogEnds;
import io.heliograph.base.warning.Warning;
import io.heliograph.base.warning.WarningKind;
import io.heliograph.query.call.ApiConversions;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.query.call.Call;
import io.heliograph.query.shard.LocalShard;
import io.heliograph.query.shard.ShardCall;
import io.heliograph.query.shard.ShardMethod;
import io.heliograph.query.shard.Shards;
import io.heliograph.query.spancopy.ShardCopySources;
import io.heliograph.query.spancopy.SpanCopyCalls;
import io.heliograph.storage.aggregate.Aggregation;
import io.heliograph.storage.aggregate.StepGrid;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.budget.Truncation;
import io.heliograph.storage.sample.Sample;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.traceql.metrics.Counting;
import io.heliograph.traceql.metrics.CoveredSeries;
import io.heliograph.traceql.metrics.Exemplar;
import io.heliograph.traceql.metrics.IntervalTally;
import io.heliograph.traceql.metrics.MetricSteps;
import io.heliograph.traceql.metrics.SeriesAccumulator;
import io.heliograph.traceql.metrics.SpanMetricSeries;
import io.heliograph.traceql.metrics.SpanSeriesQuery;
import io.heliograph.traceql.metrics.WeightedSteps;
import io.heliograph.traceql.syntax.Query;
import io.heliograph.traceql.table.SpanColumnTable;
import io.heliograph.tracestore.SampledSpans;
import io.heliograph.tracestore.TraceStore;
import io.heliograph.tracestore.page.SpanParts;
import io.heliograph.tracestore.read.ReadOutcome;
import io.heliograph.tracestore.search.JoinScan;
import io.heliograph.tracestore.search.SpanRows;
import io.heliograph.tracestore.search.SpanScan;
import io.heliograph.tracestore.search.SpanScan.Extent;
import io.heliograph.tracestore.search.StepScan;
import io.heliograph.tracestore.span.SpanId;
import io.heliograph.tracestore.span.TraceId;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Evaluates TraceQL metrics queries. Thread-safe. */
public final class TraceMetrics {

  private static final int EXEMPLARS_MAX = 100;

  record Scan(
      Query.Metrics query,
      MetricSteps steps,
      TimeRange range,
      int exemplars,
      Optional<LogEnds> pinned) {

    SpanSeriesQuery compile() {
      return SpanSeriesQuery.compile(query, steps, exemplars);
    }

    Scan at(LogEnds frames, int exemplarsMax) {
      return new Scan(query, steps, range, exemplarsMax, Optional.of(frames));
    }
  }

  record Scanned(PartialSeries series, List<Warning> warnings, Optional<Truncation> truncation) {

    Scanned {
      // A limit spoils all steps, unless the scan knows which it has covered.
      truncation = truncation.isPresent() ? truncation : Truncation.of(warnings);
    }
  }

  /** A later pass of an exact query. */
  record Pass(Scan scan, Bytes plan) {}

  record SampleScan(Scan scan, long rows) {}

  record SampleScanned(Optional<FromSample<Scanned>> found) {}

  private static final ShardCall<Scan, Scanned> SCAN =
      ShardCall.of(
              "traces.metrics", Scan.class, Scanned.class, PartialSeries.CODECS, TraceMetrics::scan)
          .after((shard, scan) -> SpanCopyCalls.reached(shard, scan.pinned()));

  private static final ShardCall<Pass, Scanned> PASS =
      ShardCall.of(
              "traces.metricsPass",
              Pass.class,
              Scanned.class,
              PartialSeries.CODECS,
              TraceMetrics::pass)
          .after((shard, pass) -> SpanCopyCalls.reached(shard, pass.scan.pinned()));

  private static final ShardCall<SampleScan, SampleScanned> SAMPLE =
      ShardCall.of(
              "traces.metricsSample",
              SampleScan.class,
              SampleScanned.class,
              PartialSeries.CODECS,
              TraceMetrics::sample)
          .after((shard, sample) -> SpanCopyCalls.reached(shard, sample.scan.pinned()));

  public static final List<ShardMethod> SHARD_METHODS = List.of(SCAN, PASS, SAMPLE);

  private final Shards shards;

  public TraceMetrics(Shards shards) {
    this.shards = shards;
  }

  /**
   * The series of a query. Immutable.
   *
   * @param warnings empty if the result is complete, and exact if the query asked for that
   * @param truncation the start times of the spans that were read, if a limit stopped the scan. The
   *     series still have values in the other steps; {@link #response} removes them
   */
  public record Found(
      MetricSteps steps,
      List<SpanMetricSeries> series,
      List<IntervalTally> intervals,
      WeightedSteps weighted,
      List<Warning> warnings,
      Optional<Truncation> truncation) {}

  /**
   * The partial result of some of a query's spans, from all shards. Immutable.
   *
   * @param warnings empty if it is complete
   */
  public record EncodedPartial(
      Bytes encoded, List<Warning> warnings, Optional<Truncation> truncation) {}

  /** Evaluates a query. */
  public QueryTraceMetricsResponse execute(Call call, QueryTraceMetricsRequest request) {
    MetricSteps steps = steps(request);
    Query.Metrics metrics = query(request);
    // The last step includes its end.
    TimeRange range = new TimeRange(steps.startUnixNanos(), steps.endUnixNanos() + 1);
    return response(
        call, request, metrics, evaluate(call, metrics, steps, range, exemplars(request)));
  }

  /**
   * Evaluates a parsed query.
   *
   * @param range the time range in which a span must start to be counted
   */
  public Found evaluate(
      Call call, Query.Metrics metrics, MetricSteps steps, TimeRange range, int exemplars) {
    if (SpanSeriesQuery.isExact(metrics)) {
      Scan scan = new Scan(metrics, steps, range, exemplars, Optional.empty());
      ExactPasses.Result exact = new ExactPasses(shards, call, exactScans(call, scan)).run();
      // An exact value needs all passes. The estimates of a truncated query are not returned.
      Optional<Truncation> truncation = Truncation.of(exact.warnings());
      List<Warning> warnings =
          exact.warnings().stream()
              .filter(warning ->
                  truncation.isEmpty() || warning.kind() != WarningKind.INEXACT_PERCENTILES)
              .toList();
      return new Found(
          steps, exact.series(), exact.intervals(), exact.weighted(), warnings, truncation);
    }
    return scanShards(call, pinned(call, metrics, steps, range, exemplars)).found(steps);
  }

  /** Estimates a query from a sample of some rows in each shard; see {@link FromSample#merge}. */
  public Optional<FromSample<MergedSeries>> estimate(
      Call call, Query.Metrics metrics, MetricSteps steps, int exemplars, long rows) {
    TimeRange range = TimeRange.closed(steps.startUnixNanos(), steps.endUnixNanos());
    Scan scan = pinned(call, metrics, steps, range, exemplars);
    return FromSample.merge(
        shards.all(call, SAMPLE, new SampleScan(scan, rows)),
        SampleScanned::found,
        all ->
            merge(all, () -> scan.compile().sampleAccumulator(_ -> new long[0], 1, call.budget())));
  }

  private Scan pinned(
      Call call, Query.Metrics metrics, MetricSteps steps, TimeRange range, int exemplars) {
    boolean isPinned = SpanSeriesQuery.needsWholeTraces(metrics);
    Optional<LogEnds> frames = isPinned ? ShardCopySources.pin(shards, call) : Optional.empty();
    return new Scan(metrics, steps, range, exemplars, frames);
  }

  private ExactPasses.Scans exactScans(Call call, Scan scan) {
    return new ExactPasses.Scans() {
      @Override
      public MergedSeries first(LogEnds pinned) {
        return scanShards(call, scan.at(pinned, scan.exemplars));
      }

      @Override
      public MergedSeries next(LogEnds pinned, Bytes plan) {
        Scan again = scan.at(pinned, 0);
        return merge(
            shards.all(call, PASS, new Pass(again, plan)).values(),
            () -> again.compile().accumulators(plan, call.budget()).get());
      }
    };
  }

  /** Evaluates a query, without exemplars, on the spans that start in a part of its range. */
  public EncodedPartial partial(
      Call call, Query.Metrics metrics, MetricSteps steps, TimeRange part) {
    MergedSeries merged = scanShards(call, pinned(call, metrics, steps, part, 0));
    ByteOutput out = new ByteOutput(256);
    merged.total().encode(out);
    return new EncodedPartial(
        Bytes.copyOf(out.array(), 0, out.length()), merged.warnings(), merged.truncation());
  }

  /**
   * Merges partial results. They refer to steps by number, so those of an instant query are valid
   * for every range that contains their part.
   */
  public static Found merge(
      Call call, Query.Metrics metrics, MetricSteps steps, List<EncodedPartial> parts) {
    SeriesAccumulator total = SpanSeriesQuery.compile(metrics, steps, 0).accumulator(call.budget());
    parts.forEach(part -> total.merge(new ByteInput(part.encoded.unsafeArray())));
    return new Found(
        steps,
        total.series(),
        total.intervals(),
        total.weighted(),
        parts.stream().flatMap(part -> part.warnings.stream()).distinct().toList(),
        Truncation.ofAll(parts.stream().map(EncodedPartial::truncation)));
  }

  private MergedSeries scanShards(Call call, Scan scan) {
    return merge(
        shards.all(call, SCAN, scan).values(), () -> scan.compile().accumulator(call.budget()));
  }

  private static MergedSeries merge(List<Scanned> scanned, Supplier<SeriesAccumulator> empty) {
    return new MergedSeries(
        PartialSeries.merge(Lists.transform(scanned, Scanned::series), empty),
        scanned.stream().flatMap(shard -> shard.warnings().stream()).distinct().toList(),
        Truncation.ofAll(scanned.stream().map(Scanned::truncation)));
  }

  private static Scanned scan(LocalShard shard, Call call, Scan request) {
    SpanSeriesQuery query = request.compile();
    return scan(
        store(shard, call, request), call, request, query, () -> query.accumulator(call.budget()));
  }

  private static Scanned pass(LocalShard shard, Call call, Pass request) {
    SpanSeriesQuery query = request.scan.compile();
    return scan(
        store(shard, call, request.scan),
        call,
        request.scan,
        query,
        query.accumulators(request.plan, call.budget()));
  }

  private static SampleScanned sample(LocalShard shard, Call call, SampleScan request) {
    Scan scan = request.scan;
    SpanSeriesQuery query = scan.compile();
    Sample.Unit unit = query.needsWholeTraces() ? Sample.Unit.TRACES : Sample.Unit.ROWS;
    return new SampleScanned(
        FromSample.read(
            shard,
            store(shard, call, scan),
            call,
            scan.range,
            request.rows,
            unit,
            spans ->
                scan(
                    spans.store(),
                    call,
                    scan,
                    query,
                    () ->
                        query.sampleAccumulator(
                            table -> weights(spans, table),
                            spans.sample().weightMax(),
                            call.budget()))));
  }

  private static long[] weights(SampledSpans spans, SpanColumnTable table) {
    Optional<long[]> stored =
        table instanceof SpanSource source ? spans.weights(source.page()) : Optional.empty();
    return stored.orElseGet(() -> {
      long[] weights = new long[table.rowCount()];
      for (int trace = 0; trace < table.traceCount(); trace++) {
        long weight =
            table instanceof JoinedSource joined ? spans.weight(joined.spans().traceId(trace)) : 1;
        Arrays.fill(weights, table.firstRow(trace), table.firstRow(trace + 1), weight);
      }
      return weights;
    });
  }

  private static TraceStore store(LocalShard shard, Call call, Scan scan) {
    return ShardCopySources.forScans(shard, call, scan.pinned());
  }

  private static Scanned scan(
      TraceStore store,
      Call call,
      Scan request,
      SpanSeriesQuery query,
      Supplier<SeriesAccumulator> partials) {
    SpanParts parts = query.storedFields().map(SpanParts::of).orElse(SpanParts.ALL).withWeights();
    MetricSteps steps = request.steps();
    StepScan scan =
        new StepScan(
            new SpanScan(request.range(), query.candidates(), extent(query), parts),
            new StepGrid(steps.startUnixNanos() + 1, steps.stepNanos(), steps.count()),
            query.countedSpans(),
            request.exemplars() > 0);
    return SeriesJoin.of(query, partials)
        .flatMap(join -> join(store, call, scan, join))
        .orElseGet(() -> scanPages(store, call, scan, partials));
  }

  /**
   * A join is several times faster than a scan of whole traces. But if it finds traces by other
   * spans than the counted ones, as in <code>{ status = error } &lt;&lt; { }</code>, no step is
   * exact until it has finished. It then gets half of the budget, and leaves the rest to the scan,
   * which finishes the newest steps first.
   *
   * @return empty if the scan must be used
   */
  private static Optional<Scanned> join(
      TraceStore store, Call call, StepScan steps, SeriesJoin join) {
    SpanScan spans = steps.spans();
    boolean isFoundByCounted = spans.filter().equals(steps.counted());
    boolean hasFallback = !isFoundByCounted && steps.steps().count() > 1;
    if (hasFallback && !steps.countedRange().equals(spans.range())) {
      return Optional.empty();
    }
    SearchBudget budget = call.budget();
    double allowed = budget.allowed();
    budget.allow(hasFallback ? allowed / 2 : allowed);
    ReadOutcome outcome;
    try {
      var scan = new JoinScan(spans.range(), spans.filter(), join.needed(), join.projection());
      outcome = store.join(call.scope(), scan, budget, join.aggregation());
    } finally {
      budget.allow(allowed);
    }
    return hasFallback && outcome.truncation().isPresent()
        ? Optional.empty()
        : Optional.of(
            new Scanned(
                join.result(),
                outcome.warnings(),
                isFoundByCounted ? outcome.truncation() : Optional.empty()));
  }

  private static Scanned scanPages(
      TraceStore store, Call call, StepScan scan, Supplier<SeriesAccumulator> partials) {
    Aggregation<SpanRows, SpanAccumulator> aggregation = SpanAccumulator.aggregation(partials);
    ReadOutcome outcome = store.aggregateSteps(call.scope(), scan, call.budget(), aggregation);
    return new Scanned(aggregation.merged().result(), outcome.warnings(), outcome.truncation());
  }

  /**
   * The response, with the cost of the call so far. If the query is truncated, it has only the
   * covered steps. An instant query keeps its values if they are lower bounds, as totals are.
   */
  public static QueryTraceMetricsResponse response(
      Call call, QueryTraceMetricsRequest request, Query.Metrics query, Found found) {
    QueryTraceMetricsResponse.Builder response =
        QueryTraceMetricsResponse.newBuilder()
            .setStatistics(ApiConversions.statistics(found.warnings(), call.budget().statistics()));
    if (!found.weighted().isEmpty()) {
      response
          .getStatisticsBuilder()
          .setSampling(
              Counting.of(query) == Counting.WEIGHTED
                  ? SamplingStatus.SAMPLING_STATUS_WEIGHTED
                  : SamplingStatus.SAMPLING_STATUS_UNWEIGHTED);
    }
    List<SpanMetricSeries> returned = found.series();
    if (found.truncation().isPresent()) {
      MetricSteps steps = found.steps();
      Truncation read = found.truncation().get();
      int first = CoveredSeries.firstStep(query.expression(), steps, read);
      long from = steps.unixNanos(first - 1);
      if (request.getStepNanos() == 0 && CoveredSeries.isLowerBound(query.expression())) {
        from = Math.max(steps.startUnixNanos(), read.coveredFromUnixNanos());
      } else {
        returned = CoveredSeries.from(first, query.expression(), steps, returned);
      }
      response
          .getStatisticsBuilder()
          .setCovered(ApiConversions.covered(from, request.getRange().getEndUnixNano()));
    }
    if (SpanSeriesQuery.hasQuantiles(query)) {
      boolean isExact = SpanSeriesQuery.isExact(query) && found.warnings().isEmpty();
      response.setPercentileAccuracy(
          PercentileAccuracy.newBuilder()
              .setExact(isExact)
              .setMaxRelativeError(isExact ? 0 : SpanSeriesQuery.QUANTILE_ERROR_MAX));
    }
    for (SpanMetricSeries series : returned) {
      call.budget()
          .reserve(
              ApiConversions.VALUE_BYTES * series.values().length
                  + (long) Long.BYTES * series.valueCounts().length);
      response.addSeries(message(series, found.steps()));
    }
    found.intervals().forEach(tally -> response.addIntervals(message(tally)));
    return response.build();
  }

  private static IntervalCounts message(IntervalTally tally) {
    return IntervalCounts.newBuilder()
        .setStage(tally.stage())
        .setCompleteCount(tally.total(IntervalTally.Outcome.COMPLETE))
        .setNegativeCount(tally.total(IntervalTally.Outcome.NEGATIVE))
        .setMissingToCount(tally.total(IntervalTally.Outcome.MISSING_TO))
        .setMissingFromCount(tally.total(IntervalTally.Outcome.MISSING_FROM))
        .build();
  }

  private static Extent extent(SpanSeriesQuery query) {
    return query.needsWholeTraces() ? Extent.TRACES : Extent.SPANS;
  }

  /** Parses the query, with the request's options as hints. */
  public static Query.Metrics query(QueryTraceMetricsRequest request) {
    Counting counting = request.getStoredSpans() ? Counting.STORED : Counting.WEIGHTED;
    Query.Metrics query =
        SpanSeriesQuery.withExemplarSeries(
            counting.asDefaultOf(Queries.metrics(request.getQuery())), request.getExemplarSeries());
    return request.getExact() ? SpanSeriesQuery.exact(query) : query;
  }

  /** Validates and returns the number of exemplars per series. */
  public static int exemplars(QueryTraceMetricsRequest request) {
    return ApiErrors.limit("exemplars", request.getExemplars(), 0, EXEMPLARS_MAX);
  }

  /** Validates and returns the steps. */
  public static MetricSteps steps(QueryTraceMetricsRequest request) {
    long start = request.getRange().getStartUnixNano();
    long end = request.getRange().getEndUnixNano();
    if (start <= 0 || end <= start) {
      throw ApiErrors.invalid("range", "unbounded or empty (expected: a start and a later end)");
    }
    return ApiErrors.checked(
        "step_nanos",
        () ->
            request.getStepNanos() == 0
                ? MetricSteps.instant(start, end)
                : MetricSteps.aligned(start, end, request.getStepNanos()));
  }

  private static TraceMetricSeries message(SpanMetricSeries series, MetricSteps steps) {
    TraceMetricSeries.Builder message = TraceMetricSeries.newBuilder();
    series.labels().forEach(label -> message.addLabels(FieldMessages.label(label)));
    double[] values = series.values();
    long[] valueCounts = series.valueCounts();
    for (int step = 0; step < values.length; step++) {
      if (!Double.isNaN(values[step])) {
        message.addTimesUnixNano(steps.unixNanos(step)).addValues(values[step]);
        if (series.bounds().isPresent()) {
          message
              .getConfidenceBuilder()
              .addLower(series.bounds().lower()[step])
              .addUpper(series.bounds().upper()[step]);
        }
        if (valueCounts.length > 0) {
          message.addValueCounts(valueCounts[step]);
        }
      }
    }
    series.quantile().ifPresent(quantile -> message.setMinValueCount(quantile.minValueCount()));
    series.exemplars().forEach(exemplar -> message.addExemplars(message(exemplar)));
    return message.build();
  }

  private static SpanExemplar message(Exemplar exemplar) {
    return SpanExemplar.newBuilder()
        .setTraceId(TraceId.at(exemplar.traceId().toArray(), 0).toString())
        .setSpanId(new SpanId(exemplar.spanId()).toString())
        .setStartUnixNano(exemplar.startUnixNanos())
        .setValue(exemplar.value())
        .build();
  }
}
