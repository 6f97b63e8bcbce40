package io.heliograph.retention;

import com.google.common.collect.Lists;
import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import io.heliograph.api.v1.GetRetentionStatusResponse;
import io.heliograph.api.v1.ListRetentionRulesResponse;
import io.heliograph.api.v1.RetentionRuleState;
import io.heliograph.api.v1.RetentionServiceGrpc;
import io.heliograph.api.v1.SignalRetention;
import io.heliograph.base.blocker.Blocker;
import io.heliograph.base.blocker.Remedy;
import io.heliograph.documentstore.DocumentStore;
import io.heliograph.documentstore.DocumentVersion;
import io.heliograph.query.call.Call;
import io.heliograph.query.call.CallShards;
import io.heliograph.query.call.Rpcs;
import io.heliograph.query.feature.QueryContext;
import io.heliograph.query.feature.QueryFeature;
import io.heliograph.retention.DelayedDocuments.History;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** Implements {@code RetentionService}. Thread-safe. */
public final class RetentionApi implements BindableService {

  /** The trusted time may lag by this much without being reported. */
  private static final Duration CLOCK_TOLERANCE = Duration.ofMinutes(2);

  private final RetentionHost host;
  private final QueryContext context;
  private final RetentionDocuments documents;
  private final KeptTraces kept;

  private RetentionApi(RetentionHost host, QueryContext context) {
    this.host = host;
    this.context = context;
    this.documents = documents(host, context);
    this.kept = new KeptTraces(host, documents, context);
  }

  public static QueryFeature feature(RetentionHost host) {
    return new QueryFeature(
        context -> new RetentionApi(host, context),
        () -> new ShardRetention(host).methods(),
        context -> documents(host, context)::check);
  }

  /** For another API that keeps traces. */
  public static KeptTraces keptTraces(RetentionHost host, QueryContext context) {
    return new KeptTraces(host, documents(host, context), context);
  }

  private static RetentionDocuments documents(RetentionHost host, QueryContext context) {
    return new RetentionDocuments(host, context.documents(), context.documentChanges());
  }

  @Override
  public ServerServiceDefinition bindService() {
    return new Rpcs(context.calls(), RetentionServiceGrpc.getServiceDescriptor())
        .light(RetentionServiceGrpc.getListRetentionRulesMethod(), (tenant, _) -> list(tenant))
        .unary(
            RetentionServiceGrpc.getPreviewRetentionMethod(),
            (call, request) ->
                new Preview(context.shards(), call, documents.read(call.tenant())).of(request))
        .unary(RetentionServiceGrpc.getGetRetentionStatusMethod(), (call, _) -> status(call))
        .awaited(RetentionServiceGrpc.getKeepTraceMethod(), kept::keep)
        .awaited(RetentionServiceGrpc.getReleaseTraceMethod(), kept::release)
        .light(RetentionServiceGrpc.getListKeptTracesMethod(), kept::list)
        .awaited(
            RetentionServiceGrpc.getAcceptDocumentLossMethod(),
            (_, request) -> new LossAcceptance(host, documents, context).accept(request))
        .buildReading(DocumentStore.NAME);
  }

  private ListRetentionRulesResponse list(String tenant) {
    TenantRules rules = documents.read(tenant);
    RetentionLimits limits = rules.limits();
    var response =
        ListRetentionRulesResponse.newBuilder()
            .setDelayNanos(limits.delay().toNanos())
            .addAllWarnings(Lists.transform(rules.storeErrors(), Blocker::message));
    for (RuleSignal signal : RuleSignal.values()) {
      Policy policy = rules.settling(signal, rules.saved().values());
      response
          .addAllWarnings(policy.roundings())
          .addSignals(
              SignalRetention.newBuilder()
                  .setSignal(signal.text())
                  .setDefaultPeriodNanos(policy.retention().toNanos())
                  .setMinPeriodNanos(limits.minPeriod().toNanos())
                  .setMaxPeriodNanos(limits.maxPeriod(signal).toNanos())
                  .addAllThinningAgeNanos(Lists.transform(policy.ages(), Duration::toNanos))
                  .setExpiryNanos(policy.longest().toNanos()));
    }
    return response
        .addAllRules(
            rules.rules().stream()
                .filter(history -> history.isPending() || !history.newest().info().isDeleted())
                .map(history -> state(rules, history))
                .sorted(Comparator.comparing(state -> state.getRule().getSignal()))
                .toList())
        .build();
  }

  private static RetentionRuleState state(TenantRules rules, History<TenantRules.Saved> history) {
    DocumentVersion newest = history.newest().info();
    var state =
        RetentionRuleState.newBuilder()
            .setName(history.name())
            .setVersion(newest.version())
            .setDeleted(newest.isDeleted())
            .setChangedUnixNano(newest.changedUnixNanos())
            .setPrincipal(newest.principal())
            .setError(history.newest().error());
    if (history.isPending()) {
      state.setPendingUntilUnixNano(newest.changedUnixNanos() + rules.limits().delay().toNanos());
    }
    history.contents().findFirst().ifPresent(saved -> state.setRule(saved.message()));
    Map<String, Rule> saved = rules.saved();
    Rule rule = saved.get(history.name());
    if (rule != null) {
      Policy policy = rules.settling(rule.signal(), saved.values());
      state.setEffectivePeriodNanos(policy.rounded(rule.period()).toNanos());
    }
    return state.build();
  }

  private GetRetentionStatusResponse status(Call call) {
    var response = GetRetentionStatusResponse.newBuilder();
    TenantRules rules = documents.read(call.tenant());
    // A missing shard is a blocker to report, not a reason to fail.
    Call partial =
        new Call(call.scope(), call.budget(), false, new CallShards(CallShards.Policy.PARTIAL));
    ShardRetention.States states = new ShardRetention(host).states(context.shards(), partial);
    response.addAllBlockers(RetentionStatus.warnings(states));
    List<Blocker> blockers = new ArrayList<>();
    if (rules.needsThinning()) {
      response
          .addAllThinnings(RetentionStatus.thinnings(rules, states))
          .addAllBlockers(documents.failures(call.tenant()));
      blockers.addAll(RetentionStatus.blockers(rules, states));
      host.leaderProblem()
          .ifPresent(problem ->
              blockers.add(
                  new Blocker(problem + ", so no thinning is planned", Remedy.RESTORE_LEADER)));
      if (host.wallUnixNanos() - rules.nowUnixNanos() > CLOCK_TOLERANCE.toNanos()) {
        blockers.add(
            new Blocker(
                "the clock has jumped or the server was down; thinning ignores that time until retention-delay has passed",
                Remedy.CHECK_CLOCK));
      }
    } else if (!documents.losses().isEmpty()) {
      blockers.addAll(documents.losses());
    } else if (!documents.isPlanned(call.tenant())) {
      RetentionStatus.forgottenRule(states).ifPresent(blockers::add);
    }
    blockers.addAll(RetentionStatus.failingRewrites(states));
    return response.addAllBlockers(Lists.transform(blockers, Blocker::message)).build();
  }
}
