package io.heliograph.query.feature;

import io.grpc.BindableService;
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
 */
public record QueryFeature(
    Function<QueryContext, BindableService> api, Supplier<Iterable<ShardMethod>> shardMethods) {

  /** A feature that uses only the shared reads. */
  public QueryFeature(Function<QueryContext, BindableService> api) {
    this(api, List::of);
  }
}
