package io.heliograph.server.simulation;

import io.heliograph.kafkabrokers.LocalBrokers;
import io.heliograph.kafkabrokers.ReservedPorts;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The broker and the ports that consecutive simulations of a cluster share.
 *
 * @param queryPorts by server. A server that keeps its port need not be discovered again
 */
record Kafka(LocalBrokers brokers, List<Integer> queryPorts) implements AutoCloseable {

  static final int SHARDS_MAX = 3;

  static Kafka start(Path directory) {
    return new Kafka(
        LocalBrokers.start(directory, 1),
        Stream.generate(ReservedPorts::next).limit(SHARDS_MAX + 1).toList());
  }

  @Override
  public void close() {
    brokers.close();
  }
}
