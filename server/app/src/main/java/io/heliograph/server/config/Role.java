package io.heliograph.server.config;

import com.google.common.primitives.Ints;
import io.heliograph.base.shard.Shard;

/** A server's tasks, as set by {@code cluster.shard} and {@code cluster.role}. */
public enum Role {
  /** Receives telemetry, stores shard 0, serves queries and runs rules. Also a single server. */
  FRONT,

  /** Stores a shard other than 0, and serves only the front servers. */
  SHARD,

  /** Receives and routes telemetry. It stores only documents, and never holds the lease. */
  RECEIVER;

  /**
   * @throws ConfigException if the two settings are invalid, or contradict each other
   */
  public static Role of(Settings settings) {
    String role = settings.text(ConfigKey.CLUSTER_ROLE).strip();
    boolean isFront = shardOf(settings) == 0;
    if (role.equalsIgnoreCase("full")) {
      return isFront ? FRONT : SHARD;
    }
    if (role.equalsIgnoreCase("receiver") && isFront) {
      return RECEIVER;
    }
    throw new ConfigException(
        "%s: '%s' (expected: full, or receiver if %s is 0)"
            .formatted(ConfigKey.CLUSTER_ROLE.key(), role, ConfigKey.CLUSTER_SHARD.key()));
  }

  /**
   * The number of the shard whose topic the server consumes.
   *
   * @throws ConfigException if the setting is invalid
   */
  public static int shardOf(Settings settings) {
    String text = settings.text(ConfigKey.CLUSTER_SHARD).strip();
    Integer number = Ints.tryParse(text);
    if (number == null || number < 0 || number > Shard.NUMBER_MAX) {
      throw new ConfigException(
          "%s: '%s' (expected: 0 to %d)"
              .formatted(ConfigKey.CLUSTER_SHARD.key(), text, Shard.NUMBER_MAX));
    }
    return number;
  }
}
