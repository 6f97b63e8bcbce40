package io.heliograph.kafkalog;

import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Kafka's clients open an OAUTHBEARER URL or file only if a system property lists it. That protects
 * programs such as Kafka Connect, which take client properties from their users. Here the operator
 * writes them, so the lists default to exactly the URLs and files that those properties name.
 */
final class OAuthAllowList {

  static final String URLS = "org.apache.kafka.sasl.oauthbearer.allowed.urls";
  static final String FILES = "org.apache.kafka.sasl.oauthbearer.allowed.files";

  private OAuthAllowList() {}

  /** Sets the lists in {@code system}, except for one that the operator has set. */
  static void setDefaults(Map<String, String> client, Properties system) {
    setDefault(system, URLS, values(client, "token.endpoint.url", "jwks.endpoint.url"), url -> url);
    setDefault(
        system,
        FILES,
        values(client, "assertion.file", "assertion.private.key.file", "assertion.template.file"),
        file -> Path.of(file).toAbsolutePath().toString());
  }

  private static Stream<String> values(Map<String, String> client, String... names) {
    return Stream.of(names)
        .map(name -> client.getOrDefault("sasl.oauthbearer." + name, "").strip())
        .filter(value -> !value.isEmpty());
  }

  private static void setDefault(
      Properties system, String list, Stream<String> values, UnaryOperator<String> asListed) {
    String joined = String.join(",", values.map(asListed).toList());
    if (!joined.isEmpty()) {
      system.putIfAbsent(list, joined);
    }
  }
}
