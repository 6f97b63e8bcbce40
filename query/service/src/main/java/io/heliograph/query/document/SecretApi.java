package io.heliograph.query.document;

import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.heliograph.api.v1.DeleteSecretRequest;
import io.heliograph.api.v1.DeleteSecretResponse;
import io.heliograph.api.v1.ListSecretsResponse;
import io.heliograph.api.v1.PutSecretRequest;
import io.heliograph.api.v1.PutSecretResponse;
import io.heliograph.api.v1.SecretServiceGrpc;
import io.heliograph.documentstore.DocumentChange;
import io.heliograph.documentstore.DocumentKey;
import io.heliograph.documentstore.DocumentStore;
import io.heliograph.documentstore.DocumentVersion;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.query.call.CallRunner;
import io.heliograph.query.call.CallScope;
import io.heliograph.query.call.Principal;
import io.heliograph.query.call.Rpcs;
import io.heliograph.query.team.TeamSecrets;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@code SecretService}. Secrets are stored as a separate kind of document, whose JSON
 * holds the encrypted value. Thread-safe.
 */
public final class SecretApi implements BindableService {

  private static final int VALUE_LENGTH_MAX = 64 << 10;

  /** Attempts per update, because of concurrent changes. The last write wins. */
  private static final int ATTEMPTS = 5;

  private final DocumentStore store;
  private final DocumentWriter changes;
  private final SecretCipher cipher;
  private final CallRunner calls;

  public SecretApi(
      DocumentStore store, DocumentChanges changes, SecretCipher cipher, CallRunner calls) {
    this.store = store;
    this.changes = new DocumentWriter(changes);
    this.cipher = cipher;
    this.calls = calls;
  }

  @Override
  public ServerServiceDefinition bindService() {
    return new Rpcs(calls, SecretServiceGrpc.getServiceDescriptor())
        .awaited(SecretServiceGrpc.getPutSecretMethod(), this::put)
        .awaited(SecretServiceGrpc.getDeleteSecretMethod(), this::delete)
        .light(SecretServiceGrpc.getListSecretsMethod(), (tenant, request) -> list(tenant))
        .buildReading(DocumentStore.NAME);
  }

  private PutSecretResponse put(String tenant, PutSecretRequest request)
      throws InterruptedException {
    DocumentKey key = DocumentRequests.secretKey(request.getName());
    String value = value(request.getValue());
    DocumentRequests.checkWritable(tenant);
    DocumentVersion saved = store.newest(tenant, key).orElse(null);
    if (saved == null
        || !request.getSkipIfUnchanged()
        || !cipher.hasValue(tenant, key.name(), value)) {
      saved = change(tenant, key, Principal.current(), cipher.encrypt(tenant, key.name(), value));
    }
    return PutSecretResponse.newBuilder().setInfo(DocumentMessages.info(saved)).build();
  }

  private DeleteSecretResponse delete(String tenant, DeleteSecretRequest request)
      throws InterruptedException {
    DocumentKey key = DocumentRequests.secretKey(request.getName());
    DocumentRequests.checkWritable(tenant);
    if (store.newest(tenant, key).filter(newest -> !newest.isDeleted()).isEmpty()) {
      throw ApiErrors.notFound("no secret " + key.name());
    }
    var _ = change(tenant, key, Principal.current(), null);
    return DeleteSecretResponse.getDefaultInstance();
  }

  /** Strips the trailing line break that editors and shells add. */
  private static String value(String given) {
    String value = given.replaceFirst("\\r?\\n$", "");
    if (value.isEmpty() || value.length() > VALUE_LENGTH_MAX) {
      throw ApiErrors.invalid(
          "value",
          "invalid length: "
              + value.length()
              + " characters (expected: 1 to "
              + VALUE_LENGTH_MAX
              + ")");
    }
    return value;
  }

  private DocumentVersion change(
      String tenant, DocumentKey key, String principal, @Nullable String json)
      throws InterruptedException {
    for (int attempt = 1; ; attempt++) {
      long base = store.newest(tenant, key).map(DocumentVersion::version).orElse(0L);
      try {
        return changes.make(
            tenant, new DocumentChange(key, base, principal, json), UUID.randomUUID());
      } catch (StatusRuntimeException e) {
        if (e.getStatus().getCode() != Status.Code.ABORTED || attempt == ATTEMPTS) {
          throw e;
        }
      }
    }
  }

  private ListSecretsResponse list(String tenant) {
    return ListSecretsResponse.newBuilder()
        .addAllSecrets(
            store
                .all(tenant)
                .filter(document -> document.key().isSecret())
                .filter(secret -> TeamSecrets.isVisible(CallScope.current(), secret.key().name()))
                .map(DocumentMessages::info)
                .toList())
        .addAllWarnings(store.warnings())
        .build();
  }
}
