package io.heliograph.kafkalog;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.heliograph.ingestlog.LogContents;
import io.heliograph.kafkabrokers.LocalBrokers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** TLS and SASL are provided by Kafka's client, and enabled by its properties. */
@Timeout(180)
class SecuredBrokerIT {

  private static final String STORE_PASSWORD = "of-the-test";

  private static LocalBrokers brokers;
  private static Path keyStore;
  private static TokenIssuer issuer;

  @TempDir private Path directory;

  @BeforeAll
  static void startBroker(@TempDir Path data) throws Exception {
    keyStore = data.resolve("broker.p12");
    makeKey();
    Map<String, String> settings = new HashMap<>(trust());
    settings.put("listener.security.protocol.map", "CLIENT:SASL_SSL,CONTROLLER:PLAINTEXT");
    settings.put("ssl.keystore.location", keyStore.toString());
    settings.put("ssl.keystore.password", STORE_PASSWORD);
    settings.put("sasl.enabled.mechanisms", "PLAIN,OAUTHBEARER");
    settings.put(
        "listener.name.client.oauthbearer.sasl.jaas.config",
        OAuthBearerLoginModule.class.getName() + " required;");
    settings.put(
        "listener.name.client.oauthbearer.sasl.server.callback.handler.class",
        TokenIssuer.Validator.class.getName());
    settings.put("sasl.mechanism.inter.broker.protocol", "PLAIN");
    settings.put(
        "listener.name.client.plain.sasl.jaas.config",
        login("right").replace(";", " user_heliograph=\"right\";"));
    issuer = new TokenIssuer();
    brokers = LocalBrokers.start(data, 1, settings);
  }

  private static void makeKey() throws Exception {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
    command.addAll(List.of("-genkeypair -keyalg EC -dname CN=b -ext san=ip:127.0.0.1".split(" ")));
    command.addAll(List.of("-keystore", keyStore.toString(), "-storepass", STORE_PASSWORD));
    Process keytool = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(keytool.getInputStream().readAllBytes(), UTF_8);
    assertThat(keytool.waitFor()).as(output).isZero();
  }

  @AfterAll
  static void stopBroker() {
    brokers.close();
    issuer.close();
  }

  private static Map<String, String> trust() {
    return Map.of(
        "ssl.truststore.location", keyStore.toString(), "ssl.truststore.password", STORE_PASSWORD);
  }

  private static String login(String password) {
    return "%s required username=\"heliograph\" password=\"%s\";"
        .formatted(PlainLoginModule.class.getName(), password);
  }

  private KafkaIngestLog open(Map<String, String> trust, String password) {
    Map<String, String> properties = new HashMap<>(trust);
    properties.put("security.protocol", "SASL_SSL");
    properties.put("sasl.mechanism", "PLAIN");
    properties.put("sasl.jaas.config", login(password));
    return KafkaIngestLog.open(
        Topics.newTopic(brokers, properties, Topics.TIMEOUT),
        directory.resolve("bookmark"),
        Progress.NONE);
  }

  @Test
  void log_withTheRightProperties_isWrittenAndRead() {
    try (KafkaIngestLog log = open(trust(), "right")) {
      Topics.append(log, 7);
      assertThat(LogContents.read(log, 0).ids().values()).containsExactly(7L);
    }
  }

  @Test
  void wrongPassword_isReported_andNotRepeated() {
    assertThatThrownBy(() -> open(trust(), "guessed"))
        .isInstanceOf(TopicException.class)
        .hasMessageContaining("Authentication failed")
        .hasMessageNotContaining("guessed");
  }

  private static KafkaLogConfig topicWith(Map<String, String> sasl) {
    Map<String, String> properties = new HashMap<>(trust());
    properties.put("security.protocol", "SASL_SSL");
    properties.putAll(sasl);
    return Topics.newTopic(brokers, properties, Topics.TIMEOUT);
  }

  private KafkaIngestLog open(KafkaLogConfig config) {
    return KafkaIngestLog.open(config, directory.resolve("bookmark"), Progress.NONE);
  }

  @Test
  void log_withOAuthClientCredentials_isWrittenAndRead() {
    try (KafkaIngestLog log = open(topicWith(issuer.clientProperties(TokenIssuer.SECRET)))) {
      Topics.append(log, 7);
      assertThat(LogContents.read(log, 0).ids().values()).containsExactly(7L);
    }
  }

  @Test
  void clientSecret_thatIsWrong_isReported_andNotRepeated() {
    assertThatThrownBy(() -> open(topicWith(issuer.clientProperties("guessed"))))
        .isInstanceOf(TopicException.class)
        .hasMessageContaining("invalid_client")
        .hasMessageNotContaining("guessed");
  }

  /** A failed authentication is fatal for a producer that is waiting for its producer ID. */
  @Test
  void producer_inAFatalState_isReplaced() throws Exception {
    KafkaLogConfig config = topicWith(issuer.clientProperties(TokenIssuer.SECRET));
    open(config).close();
    TokenIssuer.revoke(true);
    try (RenewingProducer producer = RenewingProducer.open(() -> KafkaClients.producer(config))) {
      TopicWriter writer = new TopicWriter(producer, config.topic(), new Faults());
      await()
          .atMost(Topics.TIMEOUT)
          .until(() ->
              write(writer) < 0 && writer.writeError().orElseThrow().contains("invalid_token"));
      TokenIssuer.revoke(false);

      await().atMost(Topics.TIMEOUT).until(() -> write(writer) >= 0);
      assertThat(writer.writeError()).isEmpty();
    } finally {
      TokenIssuer.revoke(false);
    }
  }

  private static long write(TopicWriter writer) {
    CompletableFuture<Long> offset = new CompletableFuture<>();
    writer.write(new byte[1], 0, offset::complete);
    return offset.join();
  }

  @Test
  void class_thatIsMissing_isReportedWithTheRemedy() {
    for (Map<String, String> sasl :
        List.of(
            Map.of("sasl.mechanism", "OTHER", "sasl.jaas.config", "example.Missing required;"),
            Map.of("sasl.client.callback.handler.class", "example.Missing"))) {
      assertThatThrownBy(() -> open(topicWith(sasl)))
          .isInstanceOf(TopicException.class)
          .hasMessageContainingAll("example.Missing", "HELIOGRAPH_EXTRA_JARS");
    }
  }

  @Test
  void broker_withUntrustedCertificate_isRejected() {
    assertThatThrownBy(() -> open(Map.of(), "right"))
        .isInstanceOf(TopicException.class)
        .hasMessageContaining("certification path");
  }
}
