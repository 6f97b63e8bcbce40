package io.heliograph.analysis.correlate;

import com.google.common.collect.Iterables;
import com.google.protobuf.ByteString;
import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import io.heliograph.analysis.cause.RootCauses;
import io.heliograph.analysis.cause.sample.LogSampler;
import io.heliograph.analysis.cause.sample.SpanSampler;
import io.heliograph.analysis.change.Changes;
import io.heliograph.analysis.change.SeriesChanges;
import io.heliograph.analysis.correlate.text.TextSearch;
import io.heliograph.analysis.explain.Explanations;
import io.heliograph.api.v1.CorrelateRequest;
import io.heliograph.api.v1.CorrelationServiceGrpc;
import io.heliograph.api.v1.GetChangesRequest;
import io.heliograph.api.v1.GetChangesResponse;
import io.heliograph.api.v1.ListNotesRequest;
import io.heliograph.api.v1.ListNotesResponse;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.query.call.Call;
import io.heliograph.query.call.CallRunner;
import io.heliograph.query.call.ResponseStream;
import io.heliograph.query.call.Rpcs;
import io.heliograph.query.document.Notes;
import io.heliograph.query.feature.QueryContext;
import io.heliograph.query.feature.QueryFeature;
import io.heliograph.query.log.LogContexts;
import io.heliograph.query.records.Logs;
import io.heliograph.query.series.Metrics;
import io.heliograph.query.shard.Shards;
import io.heliograph.query.spans.Traces;
import io.heliograph.query.trace.TraceIdText;
import io.heliograph.tracestore.span.TraceId;

/** Implements {@code CorrelationService}. Thread-safe. */
public final class CorrelationApi implements BindableService {

  private static final int DEFAULT_SERIES = 20;
  private static final int MAX_SERIES = 200;

  private static final int NOTES_MAX = 20;

  private final Shards shards;
  private final Traces traces;
  private final Logs logs;
  private final Metrics metrics;
  private final Notes notes;
  private final RootCauses causes;
  private final CallRunner calls;

  private CorrelationApi(QueryContext context) {
    this.shards = context.shards();
    this.traces = context.traces();
    this.logs = context.logs();
    this.metrics = context.metrics();
    this.notes = new Notes(context.documents());
    this.causes = new RootCauses(shards, notes);
    this.calls = context.calls();
  }

  public static QueryFeature feature() {
    return new QueryFeature(
        CorrelationApi::new,
        () ->
            Iterables.concat(
                SeriesChanges.SHARD_METHODS,
                SpanSampler.METHODS,
                LogSampler.METHODS,
                Explanations.SHARD_METHODS));
  }

  @Override
  public ServerServiceDefinition bindService() {
    return new Rpcs(calls, CorrelationServiceGrpc.getServiceDescriptor())
        .stream(Rpcs.encoded(CorrelationServiceGrpc.getCorrelateMethod()), this::correlation)
            .unary(
                CorrelationServiceGrpc.getCorrelateLogRecordMethod(),
                request -> LogContexts.hasArrived(logs, request.getId()),
                new RecordCorrelation(traces, logs)::execute)
            .unary(
                CorrelationServiceGrpc.getCorrelateSeriesMethod(),
                new SeriesCorrelation(traces, logs, metrics)::execute)
            .unary(CorrelationServiceGrpc.getGetChangesMethod(), this::changes)
            .unary(CorrelationServiceGrpc.getFindRootCauseMethod(), causes::find)
            .unary(
                CorrelationServiceGrpc.getExplainMethod(), new Explanations(shards, logs)::execute)
            .unary(
                CorrelationServiceGrpc.getFindTextMethod(),
                new TextSearch(traces, logs, metrics)::execute)
            .build();
  }

  private GetChangesResponse changes(Call call, GetChangesRequest request) {
    GetChangesResponse changes = new Changes(traces, logs, metrics).find(call, request);
    ListNotesRequest.Builder notesRequest =
        ListNotesRequest.newBuilder().setRange(changes.getRange());
    if (!request.getService().isEmpty()) {
      notesRequest.addServices(request.getService());
    }
    ListNotesResponse listed = notes.list(call, notesRequest.build(), NOTES_MAX);
    return (request.getWithoutRootCause() || request.getOnlyTraces()
            ? changes
            : causes.addTo(call, request, changes))
        .toBuilder()
            .addAllNotes(listed.getNotesList())
            .setOmittedNoteCount(listed.getTotal() - listed.getNotesCount())
            .build();
  }

  private void correlation(
      Call call, CorrelateRequest request, ResponseStream<ByteString> responses) {
    TraceId traceId = TraceIdText.find(traces, call, "trace_id", request.getTraceId());
    int series =
        ApiErrors.limit(
            "series_per_resource", request.getSeriesPerResource(), DEFAULT_SERIES, MAX_SERIES);
    if (request.getWindowNanos() < 0) {
      throw ApiErrors.invalid(
          "window_nanos",
          Long.toUnsignedString(request.getWindowNanos())
              + " (expected: at most "
              + Long.MAX_VALUE
              + ")");
    }
    new Correlation(traces, logs, metrics, call, traceId, request, responses).run(series);
  }
}
