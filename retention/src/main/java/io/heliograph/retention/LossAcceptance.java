package io.heliograph.retention;

import com.google.common.collect.Iterables;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.heliograph.api.v1.AcceptDocumentLossRequest;
import io.heliograph.api.v1.AcceptDocumentLossResponse;
import io.heliograph.base.shard.ShardMap;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.documentstore.DocumentKey;
import io.heliograph.documentstore.DocumentLoss;
import io.heliograph.documentstore.DocumentStore;
import io.heliograph.query.call.Call;
import io.heliograph.query.call.CallShards;
import io.heliograph.query.call.Principal;
import io.heliograph.query.feature.QueryContext;
import io.heliograph.storage.budget.SearchBudget;
import java.util.List;
import java.util.stream.Stream;

/**
 * Accepts the loss of a document file on this server. Data that only a lost rule kept is deleted
 * afterwards, so the request is rejected while there is a safer way.
 *
 * <p>A loss belongs to one server's disk, so the acceptance does not go through the ingest log. For
 * example, replicas A and B have both lost a file. The operator accepts the loss on A. A request to
 * B is then rejected, because copying A is the only way to give both the same documents.
 *
 * <p>Thread-safe.
 */
final class LossAcceptance {

  private static final int LISTED_TEAMS_MAX = 20;

  private static final List<String> CONSEQUENCES =
      List.of(
          "data that only a lost retention rule or kept trace protected is now deleted",
          "tokens from before the loss work again; if heliograph tokens lists one that was revoked, revoke it again",
          "alerting rules, receivers, silences, SLOs, dashboards and secrets may be missing or outdated, and deleted ones may have returned",
          "incidents may quote deleted telemetry again; repeat those deletions",
          "with shards, check that heliograph shards lists all of them");

  private final RetentionHost host;
  private final RetentionDocuments documents;
  private final QueryContext context;
  private final DocumentStore store;

  LossAcceptance(RetentionHost host, RetentionDocuments documents, QueryContext context) {
    this.host = host;
    this.documents = documents;
    this.context = context;
    this.store = context.documents();
  }

  AcceptDocumentLossResponse accept(AcceptDocumentLossRequest request) throws InterruptedException {
    DocumentLoss loss =
        store.losses().stream()
            .filter(known -> known.id().equals(request.getId()))
            .findFirst()
            .orElseThrow(this::unknownLoss);
    if (!request.getForce()) {
      requireNoIntactReplica();
    }
    requireCurrentTeams();
    // Mark the tenants first: after a failure in between, the request can be repeated.
    for (String tenant : tenantsWithoutRules()) {
      documents.markRulesLost(tenant, Principal.current());
    }
    host.endOutdatedSessions();
    if (!store.accept(loss)) {
      throw unknownLoss();
    }
    return AcceptDocumentLossResponse.newBuilder()
        .addAllRemainingIds(lossIds())
        .addAllConsequences(CONSEQUENCES)
        .build();
  }

  private List<String> lossIds() {
    return store.losses().stream().map(DocumentLoss::id).toList();
  }

  private StatusRuntimeException unknownLoss() {
    List<String> ids = lossIds();
    return rejection(
        ids.isEmpty()
            ? "this server has no document loss to accept; in a cluster, send the request to the server that reports it"
            : "this server has no document loss with that ID (expected: %s)"
                .formatted(String.join(" or ", ids)));
  }

  private void requireNoIntactReplica() {
    List<String> intact = host.intactReplicas();
    if (!intact.isEmpty()) {
      throw rejection(
          ("server %s reports no loss; to copy its documents, stop this server, empty its data-dir except for key files, and start"
                  + " it. If you force the acceptance, the replicas keep different documents, and this server"
                  + " thins the data of all of them whenever it leads")
              .formatted(intact.getFirst()));
    }
  }

  /**
   * A team that was saved before the lost commits grants no access, because they may have narrowed
   * it. Without the loss, it would grant access again.
   */
  private void requireCurrentTeams() {
    List<String> outdated = store.tenants().stream().sorted().flatMap(this::outdatedTeams).toList();
    if (!outdated.isEmpty()) {
      throw rejection(
          "the lost file may have restricted or deleted teams; check each, and save it again or delete it (%d left): %s"
              .formatted(
                  outdated.size(), String.join(", ", Iterables.limit(outdated, LISTED_TEAMS_MAX))));
    }
  }

  private Stream<String> outdatedTeams(String tenant) {
    return store
        .sharedKeys(tenant, DocumentKey.TEAM)
        .filter(DocumentKey::isTeam)
        .flatMap(key -> store.newest(tenant, key).stream())
        .filter(team -> !team.isDeleted() && store.mayBeOutdated(team))
        .map(team -> team.key().name() + " in tenant " + tenant);
  }

  /**
   * The tenants whose stores still record a rule, although no document is left of it. Those of a
   * shard that does not respond get {@link RetentionStatus#forgottenRule} in their status.
   */
  private List<String> tenantsWithoutRules() {
    try (SearchBudget budget = context.backgroundBudgets().begin(() -> false)) {
      Call call =
          new Call(
              TenantScope.all(ShardMap.TENANT),
              budget,
              false,
              new CallShards(CallShards.Policy.PARTIAL));
      return context
          .shards()
          .all(call, ShardRetention.EXTENDED_TENANTS, new ShardRetention.StateRequest())
          .values()
          .stream()
          .flatMap(tenants -> tenants.names().stream())
          .distinct()
          .filter(tenant -> !documents.isPlanned(tenant))
          .toList();
    }
  }

  private static StatusRuntimeException rejection(String reason) {
    return Status.FAILED_PRECONDITION.withDescription(reason).asRuntimeException();
  }
}
