package io.heliograph.analysis.cause;

import com.google.common.collect.Iterables;
import io.heliograph.analysis.cause.Investigation.Findings;
import io.heliograph.analysis.cause.evidence.Confidence;
import io.heliograph.analysis.cause.evidence.ExpectedCause;
import io.heliograph.analysis.cause.evidence.Ranking.Ranked;
import io.heliograph.analysis.cause.sample.LogSampler;
import io.heliograph.analysis.cause.sample.SpanSampler;
import io.heliograph.analysis.change.Changes;
import io.heliograph.api.text.CauseSentence;
import io.heliograph.api.v1.FindRootCauseRequest;
import io.heliograph.api.v1.FindRootCauseResponse;
import io.heliograph.api.v1.GetChangesRequest;
import io.heliograph.api.v1.GetChangesResponse;
import io.heliograph.api.v1.QueryStatistics;
import io.heliograph.api.v1.RootCause;
import io.heliograph.api.v1.RootCause.MissingData;
import io.heliograph.api.v1.SharedCause;
import io.heliograph.api.v1.Suspect;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.query.call.ApiWarnings;
import io.heliograph.query.call.Call;
import io.heliograph.query.call.ParallelParts;
import io.heliograph.query.document.Notes;
import io.heliograph.query.records.Logs;
import io.heliograph.query.series.Metrics;
import io.heliograph.query.shard.Shards;
import io.heliograph.query.spans.Traces;
import io.heliograph.storage.budget.Overload;
import io.heliograph.storage.budget.SearchBudget;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Runs root-cause analyses. Thread-safe. */
public final class RootCauses {
  /** Profiles and the conditions of pods are read for this many of the first suspects. */
  static final int EXPLAINED_SUSPECTS = 3;

  private static final int DEFAULT_SUSPECTS = 3;
  private static final int SUSPECTS_MAX = 20;

  /** The readers of an analysis. */
  record Sources(SpanSampler spans, LogSampler logs, Changes changes, Notes notes) {}

  private final Sources sources;

  public RootCauses(Shards shards, Notes notes) {
    this(new SpanSampler(shards), new LogSampler(shards), notes);
  }

  /** Uses samplers with other sizes. */
  public RootCauses(SpanSampler spans, LogSampler logs, Notes notes) {
    Shards shards = spans.shards();
    Changes changes = new Changes(new Traces(shards), new Logs(shards), new Metrics(shards));
    this.sources = new Sources(spans, logs, changes, notes);
  }

  /** Handles a FindRootCause request. */
  public FindRootCauseResponse find(Call call, FindRootCauseRequest request) {
    return find(call, request, ExpectedCause.NONE);
  }

  /**
   * Analyses an incident.
   *
   * @param request names the service that is closest to the cause, if there is one
   */
  public RootCause explain(Call call, FindRootCauseRequest request, ExpectedCause expected) {
    return IncidentAnalysis.run(
        request, expected, some -> find(call, some, expected).getRootCause());
  }

  private FindRootCauseResponse find(
      Call call, FindRootCauseRequest request, ExpectedCause expected) {
    int limit = ApiErrors.limit("limit", request.getLimit(), DEFAULT_SUSPECTS, SUSPECTS_MAX);
    GetChangesResponse changes = analyse(call, query(call, request).expecting(expected), limit);
    return FindRootCauseResponse.newBuilder()
        .setRootCause(changes.getRootCause())
        .setStatistics(changes.getStatistics())
        .build();
  }

  /** The comparison of all operations supplies the default baseline and the onset. */
  private CauseQuery query(Call call, FindRootCauseRequest request) {
    GetChangesRequest.Builder changesRequest =
        GetChangesRequest.newBuilder()
            .setService(request.getService())
            .setOperation(request.getOperation())
            .setEnvironment(request.getEnvironment())
            .setRange(request.getRange())
            .setHealthyBaseline(true);
    if (request.hasBaseline()) {
      changesRequest.setBaseline(request.getBaseline());
    }
    GetChangesRequest operations =
        changesRequest
            .clone()
            .setWithoutTraces(true)
            .setWithoutLogs(true)
            .setWithoutMetrics(true)
            .build();
    return new CauseQuery(changesRequest.build(), sources.changes.estimate(call, operations));
  }

  /** Adds the root cause to the response of a GetChanges request. */
  public GetChangesResponse addTo(
      Call call, GetChangesRequest request, GetChangesResponse changes) {
    return analyse(call, new CauseQuery(request, changes), DEFAULT_SUSPECTS);
  }

  /**
   * An analysis in a scope alone would blame the callers of a hidden service. So all services are
   * ranked, and the scope supplies the evidence.
   */
  private GetChangesResponse analyse(Call call, CauseQuery query, int limit) {
    GetChangesResponse own = investigate(call, query, limit);
    if (call.scope().isAll()) {
      return own;
    }
    List<String> visible =
        new Traces(sources.spans.shards())
            .services(call, query.range().span(query.baseline())).entries().stream()
                .flatMap(one -> call.scope().services().visibleNames().resolve(one.name()).stream())
                .toList();
    if (visible.isEmpty()) {
      return own;
    }
    SearchBudget budget = Overload.forSecondAnalysis(call.budget());
    Call unscoped =
        new Call(TenantScope.all(call.tenant()), budget, call.mayUseCache(), call.shards());
    GetChangesResponse all = investigate(unscoped, query.among(visible), limit);
    RootCause cause =
        ScopedCauses.withEvidence(
            ScopedCauses.restrict(
                all.getRootCause(),
                call.scope().services(),
                own.getSuspectsList().stream()
                    .map(Suspect::getService)
                    .collect(Collectors.toSet())),
            own.getRootCause());
    if (!all.getStatistics().getComplete()) {
      // The original warnings can name hidden metrics.
      call.shards().warn("root cause: the ranking lacks some data; try a shorter time range");
    }
    return own.toBuilder()
        .setRootCause(cause)
        .clearSuspects()
        .addAllSuspects(cause.getSuspectsList())
        .build();
  }

  private GetChangesResponse investigate(Call call, CauseQuery query, int limit) {
    GetChangesResponse changes = query.changes();
    try (ParallelParts parts = new ParallelParts(call.budget()::fork)) {
      Investigation investigation = new Investigation(sources, call, parts, query);
      Findings findings = investigation.run();
      List<Suspect> suspects = suspects(investigation, findings, limit);
      RootCause ofSpans = CauseMessages.rootCause(query, findings, suspects);
      FunctionCauses functions = new FunctionCauses(sources.spans.shards(), call, query, findings);
      RootCause named = parts.begin("profiles", ofSpans, () -> functions.explain(ofSpans)).value();
      PodCauses pods = new PodCauses(sources.spans.shards(), call, query);
      RootCause cause = parts.begin("conditions of pods", named, () -> pods.explain(named)).value();
      QueryStatistics statistics = merged(changes.getStatistics(), parts.statistics(call.budget()));

      // The samplers report to the call, whose warnings are not in the statistics yet.
      boolean isComplete = statistics.getComplete() && call.shards().warnings().isEmpty();
      return changes.toBuilder()
          .setRootCause(isComplete ? cause : marked(cause, MissingData.MISSING_DATA_NOT_READ))
          .addAllSuspects(cause.getSuspectsList())
          .setStatistics(statistics)
          .build();
    }
  }

  /**
   * Locating a change reads spans again, so it is done for strong evidence. But a few failures are
   * always weak evidence, and the value that they share is then the only lead.
   */
  private static List<Suspect> suspects(Investigation investigation, Findings findings, int limit) {
    List<Ranked> ranking = findings.verdict().ranking();
    List<Suspect> suspects = new ArrayList<>();
    for (Ranked ranked : Iterables.limit(ranking, limit)) {
      double confidence = Confidence.of(ranked, findings.verdict());
      boolean needsLead =
          suspects.size() < DEFAULT_SUSPECTS && suspects.stream().allMatch(Suspect::getWeak);
      suspects.add(
          CauseMessages.suspect(
              ranked,
              confidence,
              clue ->
                  !Confidence.isWeak(confidence) || (needsLead && clue.affected().isSmallShare())
                      ? investigation.concentration(clue)
                      : Optional.empty()));
    }
    return suspects;
  }

  /** Marks a result that rests on partial data, also in its summary. */
  public static RootCause marked(RootCause cause, MissingData reason) {
    RootCause.Builder marked = cause.toBuilder().setMissingData(reason);
    return marked.setSummary(CauseSentence.of(marked.build()).inUtc()).build();
  }

  /** Spans that could not be read must not look like silent services or missing telemetry. */
  public static RootCause withoutFalseSilence(RootCause cause) {
    boolean hasTraces = Math.min(cause.getTraceCount(), cause.getBaselineTraceCount()) > 0;
    if (cause.getMissingData() == MissingData.MISSING_DATA_UNSPECIFIED
        || (hasTraces && cause.getShared().getKind() != SharedCause.Kind.KIND_TELEMETRY)) {
      return cause;
    }
    RootCause.Builder none =
        cause.toBuilder()
            .clearSuspects()
            .clearShared()
            .clearTraceCount()
            .clearBaselineTraceCount()
            .setWeak(true);
    return marked(none.build(), cause.getMissingData());
  }

  /** The later statistics have the cost of the whole call. */
  private static QueryStatistics merged(QueryStatistics earlier, QueryStatistics later) {
    QueryStatistics.Builder merged = later.toBuilder().clearWarnings().clearWarningKinds();
    ApiWarnings.add(merged, ApiWarnings.of(earlier));
    ApiWarnings.add(merged, ApiWarnings.of(later));
    if (earlier.hasCovered() && !later.hasCovered()) {
      merged.setCovered(earlier.getCovered());
    }
    return merged.setComplete(earlier.getComplete() && later.getComplete()).build();
  }
}
