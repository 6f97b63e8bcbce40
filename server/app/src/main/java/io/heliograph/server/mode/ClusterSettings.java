package io.heliograph.server.mode;

import static java.util.Objects.requireNonNull;

import io.heliograph.base.shard.Shard;
import io.heliograph.cluster.snapshot.PeerCredentials;
import io.heliograph.kafkalog.ClientFactory;
import io.heliograph.kafkalog.KafkaLogConfig;
import io.heliograph.server.access.Access;
import io.heliograph.server.access.Port;
import io.heliograph.server.access.ServerTls;
import io.heliograph.server.config.ConfigException;
import io.heliograph.server.config.ConfigKey;
import io.heliograph.server.config.PropertiesFile;
import io.heliograph.server.config.Role;
import io.heliograph.server.config.Settings;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The settings of the Kafka topic and of this cluster member. Immutable.
 *
 * @param name empty if none is set
 * @param address the address of the query port; its port is 0 if the system chooses one
 * @param mustFetch whether an empty server must obtain all existing data before it starts
 * @param credentials supplies the credentials for fetching a snapshot; read only when one is
 *     fetched
 */
record ClusterSettings(
    KafkaLogConfig kafka,
    Role role,
    String name,
    URI address,
    Duration lagMax,
    boolean mustFetch,
    Supplier<PeerCredentials> credentials) {

  /** Allows for brokers that start at the same time as the server. */
  private static final Duration START_TIMEOUT = Duration.ofSeconds(60);

  /** The minimum for the lag limit. Heartbeats measure the lag, and need some margin. */
  private static final Duration LAG_MIN = Duration.ofSeconds(1);

  /**
   * @throws ConfigException if the settings are invalid
   */
  static ClusterSettings of(Settings settings) {
    Duration lagMax = settings.duration(ConfigKey.CLUSTER_MAX_LAG);
    if (lagMax.compareTo(LAG_MIN) < 0) {
      throw new ConfigException(
          "%s: %s (expected: at least 1s)"
              .formatted(
                  ConfigKey.CLUSTER_MAX_LAG.key(), settings.text(ConfigKey.CLUSTER_MAX_LAG)));
    }
    return new ClusterSettings(
        kafka(settings),
        Role.of(settings),
        settings.text(ConfigKey.CLUSTER_NAME),
        address(settings),
        lagMax,
        settings.enabled(ConfigKey.CLUSTER_FETCH),
        () ->
            new PeerCredentials(
                ServerTls.outgoingIfSet(settings),
                Access.ofServers(settings),
                ServerTls.scheme(settings, Port.QUERY).equals("https")));
  }

  private static KafkaLogConfig kafka(Settings settings) {
    try {
      return new KafkaLogConfig(
          settings.list(ConfigKey.KAFKA_BROKERS),
          Shard.topicOf(Role.shardOf(settings), settings.text(ConfigKey.KAFKA_TOPIC)),
          settings.count(ConfigKey.KAFKA_REPLICAS),
          settings.duration(ConfigKey.KAFKA_RETENTION),
          settings.enabled(ConfigKey.INGEST_LOG_COMPRESSION),
          kafkaProperties(settings),
          START_TIMEOUT,
          ClientFactory.KAFKA);
    } catch (IllegalArgumentException e) {
      throw new ConfigException("ingest-log.kafka: " + e.getMessage());
    }
  }

  /**
   * The properties from the file. If they enable TLS without a trust store, tls.ca-file is used.
   */
  private static Map<String, String> kafkaProperties(Settings settings) {
    Map<String, String> properties =
        new HashMap<>(PropertiesFile.read(settings, ConfigKey.KAFKA_PROPERTIES_FILE));
    String protocol = properties.getOrDefault("security.protocol", "");
    if (protocol.strip().toUpperCase(Locale.ROOT).endsWith("SSL")
        && properties.keySet().stream().noneMatch(name -> name.startsWith("ssl.truststore."))) {
      ServerTls.trustedPem(settings)
          .ifPresent(pem -> {
            properties.put("ssl.truststore.type", "PEM");
            properties.put("ssl.truststore.certificates", pem);
          });
    }
    return properties;
  }

  private static URI address(Settings settings) {
    String text = settings.text(ConfigKey.CLUSTER_ADDRESS);
    try {
      URI address = text.isEmpty() ? queryAddress(settings) : new URI(text.replaceFirst("/+$", ""));
      if (List.of("http", "https").contains(String.valueOf(address.getScheme()))
          && address.getHost() != null
          && address.getUserInfo() == null) {
        if (address.getScheme().equals("http")
            && ServerTls.scheme(settings, Port.QUERY).equals("https")) {
          throw new ConfigException(
              ConfigKey.CLUSTER_ADDRESS.key()
                  + ": "
                  + address
                  + " (expected: https, as the query port uses TLS)");
        }
        return address;
      }
    } catch (URISyntaxException | UnknownHostException e) {
      // Reported below, like any other invalid address.
    }
    throw new ConfigException(
        ConfigKey.CLUSTER_ADDRESS.key()
            + ": invalid URL (expected: a URL such as http://HOST:PORT)");
  }

  private static URI queryAddress(Settings settings)
      throws URISyntaxException, UnknownHostException {
    InetSocketAddress query = settings.address(ConfigKey.QUERY_ADDRESS);
    boolean isWildcard = query.getAddress() != null && query.getAddress().isAnyLocalAddress();
    String host = isWildcard ? InetAddress.getLocalHost().getHostName() : query.getHostString();
    return new URI(
        ServerTls.scheme(settings, Port.QUERY), null, host, query.getPort(), null, null, null);
  }

  /** The address at which peers reach this server, which listens on {@code queryPort}. */
  URI address(int queryPort) {
    return address.getPort() == 0
        ? URI.create(address.getScheme() + "://" + address.getHost() + ":" + queryPort)
        : address;
  }

  /** The name of this server, which listens on {@code queryPort}. Defaults to host and port. */
  String name(int queryPort) {
    return name.isEmpty() ? requireNonNull(address(queryPort).getAuthority()) : name;
  }
}
