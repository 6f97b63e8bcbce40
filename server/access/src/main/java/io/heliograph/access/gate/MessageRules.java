package io.heliograph.access.gate;

import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.heliograph.access.Identity;
import io.heliograph.access.Permission;
import io.heliograph.api.v1.CheckDocumentRequest;
import io.heliograph.api.v1.ClusterStatus;
import io.heliograph.api.v1.DeleteDataPointsRequest;
import io.heliograph.api.v1.DeleteDocumentRequest;
import io.heliograph.api.v1.DeleteLogRecordsRequest;
import io.heliograph.api.v1.DeleteSpansRequest;
import io.heliograph.api.v1.DocumentKey;
import io.heliograph.api.v1.GetDocumentRequest;
import io.heliograph.api.v1.GetDocumentResponse;
import io.heliograph.api.v1.GetStatusResponse;
import io.heliograph.api.v1.ListDocumentVersionsRequest;
import io.heliograph.api.v1.ListDocumentsRequest;
import io.heliograph.api.v1.PutDocumentRequest;
import io.heliograph.api.v1.PutSecretRequest;
import io.heliograph.api.v1.RevokeTokenRequest;
import io.heliograph.api.v1.ShardStatus;
import io.heliograph.api.v1.StoreStatus;
import io.heliograph.api.v1.TestReceiverRequest;
import io.heliograph.api.v1.WatchDocumentsRequest;
import java.util.List;

/** The rules that depend on the content of a message, and not on its method alone. */
final class MessageRules {

  /** A receiver document determines where secrets are sent and where the server connects. */
  private static final String RECEIVER_KIND = "alert-receiver";

  /** A retention rule removes data. */
  private static final String RETENTION_RULE_KIND = "retention-rule";

  private static final String HIDDEN = "details require read permission for all tenants";

  /** The length of a token ID. A longer string may be the token's secret. */
  private static final int TOKEN_ID_LENGTH = 16;

  private static final TextFormat.Printer TEXT =
      TextFormat.printer().emittingSingleLine(true).escapingNonAscii(false);

  private MessageRules() {}

  /** Only administrators may change receivers and retention rules, or access others' documents. */
  static AccessDecision decide(Object request, AccessDecision.Admitted admitted) {
    String principal = admitted.identity().principal();
    boolean isForAdministrators =
        switch (request) {
          case GetDocumentRequest get -> isOwnedByOther(get.getKey().getOwner(), principal);
          case ListDocumentVersionsRequest list ->
              isOwnedByOther(list.getKey().getOwner(), principal);
          case ListDocumentsRequest list -> isOwnedByOther(list.getOwner(), principal);
          case WatchDocumentsRequest watch -> isOwnedByOther(watch.getOwner(), principal);
          case PutDocumentRequest put -> isGuarded(put.getKey(), principal);
          case CheckDocumentRequest check -> isGuarded(check.getKey(), principal);
          case DeleteDocumentRequest delete -> isGuarded(delete.getKey(), principal);
          default -> false;
        };
    return isForAdministrators
        ? Gate.authorize(AccessRequirement.ADMINISTER, admitted.identity(), admitted.tenant())
        : admitted;
  }

  private static boolean isGuarded(DocumentKey key, String principal) {
    return key.getKind().equals(RECEIVER_KIND)
        || key.getKind().equals(RETENTION_RULE_KIND)
        || isOwnedByOther(key.getOwner(), principal);
  }

  private static boolean isOwnedByOther(String owner, String principal) {
    return !owner.isEmpty() && !owner.equals(principal);
  }

  /**
   * Formats a request for the audit log. Omits the content of documents other than retention rules.
   */
  static String withoutSecrets(Object request) {
    Object shown =
        switch (request) {
          case PutSecretRequest put -> put.toBuilder().clearValue().build();
          case PutDocumentRequest put when put.getKey().getKind().equals(RETENTION_RULE_KIND) ->
              put;
          case PutDocumentRequest put -> put.toBuilder().clearJson().build();
          case CheckDocumentRequest check -> check.toBuilder().clearJson().build();
          case TestReceiverRequest test -> test.toBuilder().clearUnsaved().build();
          case DeleteSpansRequest _, DeleteLogRecordsRequest _, DeleteDataPointsRequest _ ->
              DeletionAudit.masked((Message) request);
          case RevokeTokenRequest revoke when revoke.getId().length() > TOKEN_ID_LENGTH -> "";
          default -> request;
        };
    return shown instanceof Message message ? TEXT.printToString(message).strip() : "";
  }

  /**
   * Removes paths and errors that may name other tenants from a response, and masks receivers'
   * credentials unless the caller administers the tenant.
   */
  @SuppressWarnings("unchecked") // the result has the same type as the argument
  static <T> T shownTo(Identity identity, String tenant, T result) {
    if (result instanceof GetDocumentResponse document
        && document.getInfo().getKey().getKind().equals(RECEIVER_KIND)
        && !identity.may(Permission.ADMINISTER, tenant)) {
      return (T) document.toBuilder().setJson(ReceiverMask.masked(document.getJson())).build();
    }
    if (!(result instanceof GetStatusResponse status)
        || identity.mayInAllTenants(Permission.READ)) {
      return result;
    }
    GetStatusResponse.Builder shown = status.toBuilder().clearDataDirectory();
    hideFailures(shown.getStoresBuilderList());
    shown.getDocumentsBuilder().setFailure(hidden(status.getDocuments().getFailure()));
    if (status.hasCluster()) {
      hideFailures(shown.getClusterBuilder());
    }
    for (ShardStatus.Builder shard : shown.getShardsBuilderList()) {
      hideFailures(shard.getStoresBuilderList());
      hideFailures(shard.getClusterBuilder());
    }
    return (T) shown.build();
  }

  private static void hideFailures(List<StoreStatus.Builder> stores) {
    stores.forEach(store -> store.setFailure(hidden(store.getFailure())).clearSetAsideFrames());
  }

  private static void hideFailures(ClusterStatus.Builder cluster) {
    cluster
        .getServersBuilderList()
        .forEach(server -> server.setTrouble(hidden(server.getTrouble())));
  }

  private static String hidden(String failure) {
    return failure.isEmpty() ? "" : "error: " + HIDDEN;
  }
}
