package io.heliograph.kafkalog;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.IntStream;

/**
 * The settings for creating a topic, and the validation of an existing topic's settings. Immutable.
 *
 * @param reported the settings that Kafka reports; hosted services omit those that cannot be
 *     changed
 */
record TopicSettings(KafkaLogConfig config, Map<String, String> reported) {

  private static final String MIN_IN_SYNC = "min.insync.replicas";
  private static final String BATCH_BYTES = "max.message.bytes";
  private static final String CLEANUP = "cleanup.policy";
  private static final String UNCLEAN = "unclean.leader.election.enable";
  private static final String RETENTION_MILLIS = "retention.ms";
  private static final String RETENTION_BYTES = "retention.bytes";
  private static final String SEGMENT_MILLIS = "segment.ms";

  /** Settings for which a service's default can be good enough, the least important first. */
  private static final List<String> OPTIONAL =
      List.of(SEGMENT_MILLIS, UNCLEAN, MIN_IN_SYNC, RETENTION_BYTES);

  /** Kafka's retention deletes only whole segments. */
  private static final Duration SEGMENT_AGE = Duration.ofHours(1);

  /**
   * A busy topic fills this in two minutes, about the time that a crashed server needs to restart.
   */
  private static final long RETENTION_BYTES_MIN = 1L << 30;

  /**
   * The settings to create the topic with, best first: all, then without each combination of the
   * optional ones. Services differ in which they reject, and their errors have no common form.
   */
  static List<Map<String, String>> candidates(KafkaLogConfig config) {
    Map<String, String> all =
        Map.of(
            MIN_IN_SYNC, Integer.toString(config.minInSyncReplicas()),
            BATCH_BYTES, Integer.toString(KafkaClients.BATCH_BYTES_MAX),
            CLEANUP, "delete",
            UNCLEAN, "false",
            RETENTION_MILLIS, Long.toString(config.retention().toMillis()),
            RETENTION_BYTES, "-1",
            SEGMENT_MILLIS, Long.toString(SEGMENT_AGE.toMillis()));
    return IntStream.range(0, 1 << OPTIONAL.size()).mapToObj(bits -> without(all, bits)).toList();
  }

  private static Map<String, String> without(Map<String, String> all, int optionalBits) {
    Map<String, String> rest = new HashMap<>(all);
    for (int i = 0; i < OPTIONAL.size(); i++) {
      if ((optionalBits >> i & 1) == 1) {
        rest.remove(OPTIONAL.get(i));
      }
    }
    return rest;
  }

  /**
   * @throws TopicException if the settings would lose or reject frames
   */
  void check() {
    require(CLEANUP, "delete");
    require(UNCLEAN, "false");
    requireAtLeast(BATCH_BYTES, KafkaClients.BATCH_BYTES_MAX);
    requireAtLeast(MIN_IN_SYNC, config.minInSyncReplicas());
    long retentionBytes = limit(RETENTION_BYTES).orElse(Long.MAX_VALUE);
    if (retentionBytes < RETENTION_BYTES_MIN) {
      throw new TopicException(
          config,
          ("%s: %d (expected: -1, or at least %d, so that Kafka does not delete acknowledged"
                  + " records before the servers have stored them)")
              .formatted(RETENTION_BYTES, retentionBytes, RETENTION_BYTES_MIN));
    }
  }

  /** Warnings about risks that an operator may have accepted, one line each. */
  List<String> warnings() {
    List<String> warnings = new ArrayList<>();
    String consequence =
        "; a server that is down for longer than the topic's retention misses records";
    limit(RETENTION_BYTES)
        .ifPresent(bytes ->
            warnings.add(RETENTION_BYTES + ": " + bytes + " (expected: -1)" + consequence));
    long expectedMillis = config.retention().toMillis();
    long millis = limit(RETENTION_MILLIS).orElse(expectedMillis);
    if (millis < expectedMillis) {
      warnings.add(
          "%s: %d (expected: at least %d)%s"
              .formatted(RETENTION_MILLIS, millis, expectedMillis, consequence));
    }
    if (!reported.containsKey(BATCH_BYTES)) {
      warnings.add(
          "%s: not reported (expected: at least %d); large requests fail if the limit is lower"
              .formatted(BATCH_BYTES, KafkaClients.BATCH_BYTES_MAX));
    }
    return warnings;
  }

  int minInSyncReplicas() {
    return Integer.parseInt(reported.getOrDefault(MIN_IN_SYNC, "1"));
  }

  /** Empty if the setting is not reported, or negative, which means unlimited. */
  private OptionalLong limit(String name) {
    long value = Long.parseLong(reported.getOrDefault(name, "-1"));
    return value < 0 ? OptionalLong.empty() : OptionalLong.of(value);
  }

  private void require(String name, String expected) {
    String value = reported.getOrDefault(name, expected);
    if (!value.equals(expected)) {
      throw new TopicException(config, name + ": " + value + " (expected: " + expected + ")");
    }
  }

  private void requireAtLeast(String name, int minimum) {
    long value = limit(name).orElse(minimum);
    if (value < minimum) {
      throw new TopicException(
          config, name + ": " + value + " (expected: at least " + minimum + ")");
    }
  }
}
