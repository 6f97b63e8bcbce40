package io.heliograph.server.access;

import io.heliograph.access.tls.Validity;
import io.heliograph.base.blocker.Blocker;
import io.heliograph.base.blocker.Remedy;
import io.heliograph.server.config.ConfigKey;
import io.heliograph.server.config.Settings;
import io.heliograph.server.telemetry.Published;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.metrics.Meter;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Reports the expiry of the certificates in use, by the setting that names them. Thread-safe. */
public final class CertificateWatch implements AutoCloseable {
  private static final AttributeKey<String> SETTING = AttributeKey.stringKey("setting");

  private final Published<Map<String, Validity>> certificates;
  private final InstantSource clock;

  public CertificateWatch(Settings settings, ServerTls tls, InstantSource clock, Meter meter) {
    this.clock = clock;
    Map<String, Validity> ofKafka = KafkaCertificates.read(settings);
    certificates =
        Published.start(
            "certificates",
            Duration.ofSeconds(1),
            () -> {
              Map<String, Validity> all = new TreeMap<>(ofKafka);
              all.putAll(tls.certificates());
              return all;
            });
    var _ =
        meter
            .gaugeBuilder("heliograph.tls.certificate.expiry")
            .setUnit("s")
            .setDescription(
                "Unix time at which the first certificate of a chain or CA file expires")
            .ofLongs()
            .buildWithCallback(gauge ->
                certificates
                    .get()
                    .forEach((setting, validity) ->
                        gauge.record(
                            validity.end().getEpochSecond(), Attributes.of(SETTING, setting))));
  }

  /** The certificates that are due for renewal, or invalid. */
  public Optional<Blocker> due() {
    return certificates.get().keySet().stream()
        .flatMap(setting -> problem(setting).stream())
        .reduce((first, second) -> first + "; " + second)
        .map(CertificateWatch::blocker);
  }

  /** Present while clients reject the server's own chain. An expired CA may be unused instead. */
  public Optional<Blocker> invalid() {
    String setting = ConfigKey.TLS_CERTIFICATE_FILE.key();
    return Optional.ofNullable(certificates.get().get(setting))
        .filter(chain -> !chain.isValid(clock.instant()))
        .flatMap(_ -> problem(setting))
        .map(CertificateWatch::blocker);
  }

  private Optional<String> problem(String setting) {
    return Optional.ofNullable(certificates.get().get(setting))
        .flatMap(validity -> validity.problem(clock.instant()))
        .map(problem -> setting + ": " + problem);
  }

  private static Blocker blocker(String problem) {
    return new Blocker(problem, Remedy.RENEW_CERTIFICATE);
  }

  @Override
  public void close() {
    certificates.close();
  }
}
