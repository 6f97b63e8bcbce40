package io.heliograph.query.shard.transport;

import io.grpc.Status;
import io.heliograph.base.shard.ShardMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The shards of a cluster and their replicas, as one server knows them. Thread-safe. */
public interface ShardDirectory {

  /** The directory of a server without other shards. */
  ShardDirectory NONE =
      new ShardDirectory() {
        @Override
        public ShardMap map() {
          return ShardMap.SINGLE;
        }

        @Override
        public List<Replica> replicas(int shard) {
          return List.of();
        }
      };

  ShardMap map();

  /** The replicas of another shard. Repeated calls return the same objects. */
  List<Replica> replicas(int shard);

  /** The addresses of a shard's running servers, as a ready replica last reported them. */
  default List<String> advertised(int shard) {
    return List.of();
  }

  /** Offers a map that came with a request. Shard servers have no other source for it. */
  default void learn(ShardMap map) {}

  /** Responds to another server's probe. */
  default ReplicaReport exchange(ReplicaReport callerReport) {
    throw Status.UNIMPLEMENTED
        .withDescription("this server is not in a cluster")
        .asRuntimeException();
  }

  /** The shards whose responses may lack older data without saying so, with the reasons. */
  default Map<Integer, String> untrusted() {
    return Map.of();
  }

  /**
   * A warning for responses while this server lags far behind its log.
   *
   * @param awaitedStore the only store that the call reads, and has waited for, as a rule does. The
   *     lag of other stores then does not matter. Empty for any other call
   */
  default Optional<String> lagWarning(String awaitedStore) {
    return Optional.empty();
  }
}
