package io.heliograph.query.feature;

import io.grpc.BindableService;
import io.heliograph.query.detection.RecoveryCheck;
import io.heliograph.query.document.DocumentCheck;
import io.heliograph.query.shard.ShardMethod;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * One gRPC service of the query API, with the methods that shards run for it. Immutable.
 *
 * @param api creates the service; called once, and only on a server with the public API
 * @param shardMethods called when another server first calls this one, so that startup does not
 *     load their classes
 * @param documents creates the check of the feature's kinds of documents; called like {@code api}
 * @param recovery creates the check of the feature's alerts; called like {@code api}
 */
public record QueryFeature(
    Function<QueryContext, BindableService> api,
    Supplier<Iterable<ShardMethod>> shardMethods,
    Function<QueryContext, DocumentCheck> documents,
    Function<QueryContext, RecoveryCheck> recovery) {

  /** A feature without alerts. */
  public QueryFeature(
      Function<QueryContext, BindableService> api,
      Supplier<Iterable<ShardMethod>> shardMethods,
      Function<QueryContext, DocumentCheck> documents) {
    this(api, shardMethods, documents, _ -> RecoveryCheck.NONE);
  }

  /** A feature that validates no documents. */
  public QueryFeature(
      Function<QueryContext, BindableService> api, Supplier<Iterable<ShardMethod>> shardMethods) {
    this(api, shardMethods, _ -> DocumentCheck.NONE);
  }

  /** A feature that uses only the shared reads. */
  public QueryFeature(Function<QueryContext, BindableService> api) {
    this(api, List::of);
  }

  public QueryFeature withRecovery(Function<QueryContext, RecoveryCheck> check) {
    return new QueryFeature(api, shardMethods, documents, check);
  }
}
