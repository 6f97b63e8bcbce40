package io.heliograph.query.admin;

import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.heliograph.api.v1.AdminServiceGrpc;
import io.heliograph.api.v1.PutDocumentResponse;
import io.heliograph.base.shard.ShardMap;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.documentstore.DocumentKey;
import io.heliograph.query.call.Budgets;
import io.heliograph.query.call.Call;
import io.heliograph.query.call.CallFailure;
import io.heliograph.query.call.CallShards;
import io.heliograph.query.shard.Partials;
import io.heliograph.query.shard.ShardCall;
import io.heliograph.query.shard.ShardMethod;
import io.heliograph.query.shard.Shards;
import io.heliograph.storage.budget.SearchBudget;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Holds back the response of a deletion, a revocation or a change of a team until the object store
 * has it, and adds a warning if that fails. A recovery would otherwise undo it silently.
 * Thread-safe.
 */
public final class DeletionBackups implements ServerInterceptor {
  private static final Pattern METHODS = Pattern.compile(".*/(Delete|Revoke|PutDocument)\\w*");

  /** Covers a strong read and an upload. */
  private static final Duration TIMEOUT = Duration.ofSeconds(15);

  record Outcome(Optional<String> failure) {}

  private final ShardCall<Boolean, Outcome> method;
  private final Shards shards;
  private final ServerStatus server;
  private final Budgets budgets;

  public DeletionBackups(Shards shards, ServerStatus server, Budgets budgets) {
    this.shards = shards;
    this.server = server;
    this.budgets = budgets.limitedTo(TIMEOUT);
    this.method =
        ShardCall.of(
                "admin.backUp",
                Boolean.class,
                Outcome.class,
                (_, _, _) ->
                    new Outcome(
                        server.hasObjectStore()
                            ? server.backUp()
                            : Optional.of("no object store is configured")))
            .light();
  }

  public ShardMethod shardMethod() {
    return method;
  }

  /** The warning for a change that is in effect, but not in the object store. */
  public static String warning(String reason) {
    return "not yet backed up ("
        + reason
        + "); the change is in effect, but a recovery from the object store would undo it until the ingest log is uploaded";
  }

  /** Whether a method is intercepted. Its response then needs a field for warnings. */
  static boolean covers(String fullMethodName) {
    return METHODS.matcher(fullMethodName).matches();
  }

  @Override
  public <ReqT, RespT> ServerCall.Listener<ReqT> interceptCall(
      ServerCall<ReqT, RespT> call, Metadata headers, ServerCallHandler<ReqT, RespT> next) {
    if (!server.hasObjectStore() || !covers(call.getMethodDescriptor().getFullMethodName())) {
      return next.startCall(call, headers);
    }
    // The other services change documents, which are in this server's shard.
    boolean isTelemetry =
        AdminServiceGrpc.SERVICE_NAME.equals(call.getMethodDescriptor().getServiceName());
    CallShards response = CallShards.current();
    return next.startCall(
        new SimpleForwardingServerCall<>(call) {
          @Override
          public void sendMessage(RespT message) {
            if (message instanceof PutDocumentResponse put
                && !put.getInfo().getKey().getKind().equals(DocumentKey.TEAM)) {
              super.sendMessage(message);
              return;
            }
            List<String> failures =
                isTelemetry && !shards.isSingle()
                    ? backUpAllShards()
                    : server.backUp().stream().toList();
            failures.forEach(reason -> response.warn(warning(reason)));
            super.sendMessage(message);
          }
        },
        headers);
  }

  /** The call is strong, because the replica that responds may not be the one that deleted. */
  private List<String> backUpAllShards() {
    try (SearchBudget budget = budgets.begin(() -> false)) {
      Call call =
          new Call(
              TenantScope.all(ShardMap.TENANT),
              budget,
              false,
              new CallShards(CallShards.Policy.STRONG));
      Partials<Outcome> outcomes = shards.all(call, method, true);
      return shards.numbers().stream()
          .flatMap(shard ->
              outcomes
                  .of(shard)
                  .flatMap(Outcome::failure)
                  .map(reason -> "shard " + shard + ": " + reason)
                  .stream())
          .toList();
    } catch (RuntimeException e) {
      return List.of(String.valueOf(CallFailure.of(e).getStatus().getDescription()));
    }
  }
}
