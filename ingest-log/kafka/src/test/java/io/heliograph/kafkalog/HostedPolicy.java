package io.heliograph.kafkalog;

import java.util.Map;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.server.policy.CreateTopicPolicy;

/**
 * Makes a local broker reject topic settings as hosted services do. It rejects each setting whose
 * name is a part of the topic's name.
 */
public final class HostedPolicy implements CreateTopicPolicy {

  @Override
  public void validate(RequestMetadata request) {
    for (String name : request.configs().keySet()) {
      if (request.topic().contains(name)) {
        throw new PolicyViolationException("setting " + name + " is not allowed");
      }
    }
  }

  @Override
  public void configure(Map<String, ?> configs) {}

  @Override
  public void close() {}
}
