package io.heliograph.kafkalog;

import java.util.List;
import java.util.UUID;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.Uuid;

/**
 * The one partition of the topic, as Kafka describes it.
 *
 * @param id changes when the topic is recreated
 */
public record TopicState(UUID id, List<Replica> replicas) {

  public TopicState {
    replicas = List.copyOf(replicas);
  }

  /**
   * A broker that is assigned the partition.
   *
   * @param address HOST:PORT; empty if the broker is offline
   */
  public record Replica(
      int brokerId, String address, String rack, boolean isLeader, boolean isInSync) {}

  static TopicState of(TopicDescription topic) {
    TopicPartitionInfo partition = topic.partitions().getFirst();
    return new TopicState(
        idOf(topic.topicId()),
        partition.replicas().stream().map(node -> replica(node, partition)).toList());
  }

  static UUID idOf(Uuid id) {
    return new UUID(id.getMostSignificantBits(), id.getLeastSignificantBits());
  }

  private static Replica replica(Node node, TopicPartitionInfo partition) {
    return new Replica(
        node.id(),
        node.isEmpty() ? "" : node.host() + ":" + node.port(),
        node.hasRack() ? node.rack() : "",
        partition.leader() != null && partition.leader().id() == node.id(),
        partition.isr().stream().anyMatch(inSync -> inSync.id() == node.id()));
  }
}
