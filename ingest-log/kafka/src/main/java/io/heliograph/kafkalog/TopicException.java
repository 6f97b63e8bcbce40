package io.heliograph.kafkalog;

import com.google.common.base.Throwables;
import org.apache.kafka.common.errors.AuthorizationException;

/** The topic cannot be used as this server's log. The message gives the reason and the remedy. */
public final class TopicException extends RuntimeException {

  /**
   * @param message names the topic
   */
  TopicException(String message) {
    super(message);
  }

  TopicException(KafkaLogConfig config, String reason) {
    this(config + ": " + reason);
  }

  TopicException(KafkaLogConfig config, String reason, Throwable cause) {
    super(config + ": " + reason + ": " + describe(Throwables.getRootCause(cause)), cause);
  }

  private static String describe(Throwable root) {
    String message = String.valueOf(root.getMessage());
    return root instanceof AuthorizationException
        ? message
            + "; grant the ACLs Describe, Read, Write and DescribeConfigs on the topic, and Create if it does not exist"
        : message;
  }

  static TopicException ofNewer(KafkaLogConfig config, TopicRecord.Newer record) {
    return new TopicException(
        config,
        "written by a newer Heliograph version: "
            + record.description()
            + "; a cluster cannot be downgraded, so install its release on this server");
  }

  /** Names the remedy if the client properties need a class that is not on the class path. */
  static TopicException ofOpening(KafkaLogConfig config, Throwable cause) {
    Throwable root = Throwables.getRootCause(cause);
    // Kafka and JAAS report a missing class only in the message.
    boolean lacksClass =
        root instanceof ClassNotFoundException
            || String.valueOf(root.getMessage())
                .matches("(?s).*(Class \\S+ could not be found|No LoginModule found).*");
    return new TopicException(
        config,
        lacksClass
            ? "a class is missing; add its jar to the directory HELIOGRAPH_EXTRA_JARS"
            : "cannot be opened",
        cause);
  }
}
