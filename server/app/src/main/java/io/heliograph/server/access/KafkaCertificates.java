package io.heliograph.server.access;

import io.heliograph.access.tls.PemFile;
import io.heliograph.access.tls.TlsFileException;
import io.heliograph.access.tls.Validity;
import io.heliograph.server.config.ConfigKey;
import io.heliograph.server.config.PropertiesFile;
import io.heliograph.server.config.Settings;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the certificates that the Kafka properties name. Kafka's clients read them only once. */
final class KafkaCertificates {
  private static final Logger LOG = LoggerFactory.getLogger(KafkaCertificates.class);

  private KafkaCertificates() {}

  /** By store, such as {@code kafka.ssl.keystore}. */
  static Map<String, Validity> read(Settings settings) {
    Map<String, Validity> found = new HashMap<>();
    if (settings.list(ConfigKey.KAFKA_BROKERS).isEmpty()) {
      return found;
    }
    Map<String, String> properties = PropertiesFile.read(settings, ConfigKey.KAFKA_PROPERTIES_FILE);
    Map.of("ssl.keystore", ".certificate.chain", "ssl.truststore", ".certificates")
        .forEach((store, inline) -> {
          try {
            List<X509Certificate> all = read(properties, store, store + inline);
            if (!all.isEmpty()) {
              found.put("kafka." + store, Validity.ofAuthorities(all));
            }
          } catch (IOException
              | GeneralSecurityException
              | TlsFileException
              | IllegalArgumentException e) {
            LOG.warn(
                "cannot read Kafka's {}, so its expiry is not monitored: {}", store, e.toString());
          }
        });
    return found;
  }

  private static List<X509Certificate> read(
      Map<String, String> properties, String store, String inline)
      throws IOException, GeneralSecurityException {
    String location = properties.getOrDefault(store + ".location", "");
    PemFile file = new PemFile(store, Path.of(location));
    if (properties.containsKey(inline)) {
      return file.certificatesIn(properties.get(inline));
    } else if (location.isEmpty()) {
      return List.of();
    } else if ("PEM".equals(properties.get(store + ".type"))) {
      return file.certificates();
    }
    String password = properties.get(store + ".password");
    KeyStore keys =
        KeyStore.getInstance(new File(location), password == null ? null : password.toCharArray());
    List<X509Certificate> all = new ArrayList<>();
    for (String alias : Collections.list(keys.aliases())) {
      Certificate[] chain = keys.getCertificateChain(alias);
      for (Certificate one :
          chain == null ? new Certificate[] {keys.getCertificate(alias)} : chain) {
        if (one instanceof X509Certificate certificate) {
          all.add(certificate);
        }
      }
    }
    return Collections.unmodifiableList(all);
  }
}
