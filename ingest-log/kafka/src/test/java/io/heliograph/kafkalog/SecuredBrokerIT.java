package io.heliograph.kafkalog;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.ingestlog.LogContents;
import io.heliograph.kafkabrokers.LocalBrokers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** TLS and SASL are Kafka's own, and are switched on by its properties. */
@Timeout(180)
class SecuredBrokerIT {

  private static final String STORE_PASSWORD = "of-the-test";

  private static LocalBrokers brokers;
  private static Path keyStore;

  @TempDir private Path directory;

  @BeforeAll
  static void startBroker(@TempDir Path data) throws Exception {
    keyStore = data.resolve("broker.p12");
    makeKey();
    Map<String, String> settings = new HashMap<>(trust());
    settings.put("listener.security.protocol.map", "CLIENT:SASL_SSL,CONTROLLER:PLAINTEXT");
    settings.put("ssl.keystore.location", keyStore.toString());
    settings.put("ssl.keystore.password", STORE_PASSWORD);
    settings.put("sasl.enabled.mechanisms", "PLAIN");
    settings.put("sasl.mechanism.inter.broker.protocol", "PLAIN");
    settings.put(
        "listener.name.client.plain.sasl.jaas.config",
        login("right").replace(";", " user_heliograph=\"right\";"));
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
        Topics.newTopic(brokers, properties, Topics.PATIENCE),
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
  void password_thatIsWrong_isSaidToBe_andNotRepeated() {
    assertThatThrownBy(() -> open(trust(), "guessed"))
        .isInstanceOf(TopicException.class)
        .hasMessageContaining("Authentication failed")
        .hasMessageNotContaining("guessed");
  }

  @Test
  void broker_thatNobodyVouchesFor_isNotBelieved() {
    assertThatThrownBy(() -> open(Map.of(), "right"))
        .isInstanceOf(TopicException.class)
        .hasMessageContaining("certification path");
  }
}
