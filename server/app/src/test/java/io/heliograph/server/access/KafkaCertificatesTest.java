package io.heliograph.server.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.access.tls.Validity;
import io.heliograph.server.config.Settings;
import io.heliograph.testkit.tls.TestCa;
import io.heliograph.testkit.tls.TestCertificate;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KafkaCertificatesTest {
  @TempDir Path directory;
  private final TestCa ca = TestCa.create("root");
  private final TestCertificate client = ca.intermediate("middle").client("server");

  private Map<String, Validity> read(String... properties) throws IOException {
    Path file = Files.write(directory.resolve("kafka.properties"), List.of(properties));
    return KafkaCertificates.read(
        Settings.resolve(
            Optional.empty(),
            Map.of(),
            Map.of(
                "ingest-log.kafka.brokers",
                "127.0.0.1:1",
                "ingest-log.kafka.properties-file",
                file.toString())));
  }

  @Test
  void keyStore_andPemFile_areRead() throws Exception {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    char[] password = "secret".toCharArray();
    store.setKeyEntry("own", client.key(), password, client.chain().toArray(Certificate[]::new));
    try (OutputStream out = Files.newOutputStream(directory.resolve("own.p12"))) {
      store.store(out, password);
    }
    assertThat(
            read(
                "ssl.keystore.location=" + directory.resolve("own.p12"),
                "ssl.keystore.password=secret",
                "ssl.truststore.type=PEM",
                "ssl.truststore.location=" + ca.write(directory, "ca")))
        .containsOnly(
            Map.entry("kafka.ssl.keystore", new Validity(client.chain())),
            Map.entry("kafka.ssl.truststore", new Validity(List.of(ca.certificate()))));
  }

  @Test
  void inlineChain_isRead_andAMissingStoreIsLeftToKafka() throws IOException {
    assertThat(
            read(
                "ssl.keystore.certificate.chain=" + client.certificatePem().replace('\n', ' '),
                "ssl.truststore.location=" + directory.resolve("missing")))
        .containsOnly(Map.entry("kafka.ssl.keystore", new Validity(client.chain())));
  }
}
