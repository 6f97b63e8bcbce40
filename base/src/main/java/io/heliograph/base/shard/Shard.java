package io.heliograph.base.shard;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.List;

/**
 * A part of a cluster: the replicas that consume one topic. Immutable.
 *
 * @param number the value of its servers' {@code cluster.shard}; 0 for the front servers
 * @param topic its Kafka topic; empty for a server without a shard map
 * @param addresses URLs of its servers' query ports; they need not name every replica
 */
public record Shard(int number, String topic, List<String> addresses) {

  /** The highest shard number. */
  public static final int NUMBER_MAX = 1023;

  /** The start of every {@linkplain #nameOf name}. */
  public static final String NAME_PREFIX = "shard-";

  public Shard {
    checkArgument(
        number >= 0 && number <= NUMBER_MAX,
        "invalid shard number: %s (expected: 0 to %s)",
        number,
        NUMBER_MAX);
    addresses = List.copyOf(addresses);
  }

  /** The name of a shard in its topic, its object store prefix and its data directories. */
  public static String nameOf(int number) {
    return NAME_PREFIX + number;
  }

  /** The default topic of a shard, given the topic of shard 0. */
  public static String topicOf(int number, String frontTopic) {
    return number == 0 ? frontTopic : frontTopic + "-" + nameOf(number);
  }
}
