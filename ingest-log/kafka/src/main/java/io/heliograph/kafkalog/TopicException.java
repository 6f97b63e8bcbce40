package io.heliograph.kafkalog;

import com.google.common.base.Throwables;

/** The topic can't be this server's log. The message says why, and what to do. */
public final class TopicException extends RuntimeException {

  TopicException(KafkaLogConfig config, String why) {
    super(config + ": " + why);
  }

  TopicException(KafkaLogConfig config, String why, Throwable cause) {
    super(config + ": " + why + ": " + Throwables.getRootCause(cause).getMessage(), cause);
  }
}
