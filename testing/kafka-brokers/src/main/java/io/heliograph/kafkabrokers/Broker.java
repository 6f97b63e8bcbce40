package io.heliograph.kafkabrokers;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.OutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.metadata.storage.Formatter;
import org.apache.kafka.server.common.MetadataVersion;

/** One node of a Kafka cluster in this JVM. Thread-safe. */
final class Broker implements AutoCloseable {

  /** The name of the controller listener. */
  static final String CONTROLLER = "CONTROLLER";

  /** A fixed ID suffices, because clusters on one machine use different ports. */
  private static final String CLUSTER_ID = "aGVsaW9ncmFwaC1sb2NhbA";

  private final KafkaRaftServer server;

  private Broker(KafkaRaftServer server) {
    this.server = server;
  }

  /** Formats the node's directory if it is new, and returns when the node has joined. */
  static Broker start(Map<String, String> settings) {
    Properties properties = new Properties();
    properties.putAll(settings);
    format(properties);
    KafkaRaftServer server =
        new KafkaRaftServer(KafkaConfig.fromProps(properties, false), Time.SYSTEM);
    server.startup();
    return new Broker(server);
  }

  private static void format(Properties properties) {
    String directory = properties.getProperty("log.dirs");
    try {
      new Formatter()
          .setPrintStream(new PrintStream(OutputStream.nullOutputStream(), false, UTF_8))
          .setClusterId(CLUSTER_ID)
          .setNodeId(Integer.parseInt(properties.getProperty("node.id")))
          .setControllerListenerName(CONTROLLER)
          .setReleaseVersion(MetadataVersion.latestProduction())
          .setDirectories(List.of(directory))
          .setMetadataLogDirectory(directory)
          .setIgnoreFormatted(true)
          .run();
    } catch (Exception e) {
      // Kafka declares no narrower exception type.
      throw new IllegalStateException("cannot format the Kafka log directory: " + directory, e);
    }
  }

  /** Stops the node. */
  @Override
  public void close() {
    server.shutdown();
    server.awaitShutdown();
  }
}
