package io.heliograph.server;

import io.heliograph.alerting.delivery.DeliveryPolicy;
import io.heliograph.alerting.delivery.Destination;
import io.heliograph.alerting.delivery.DestinationPolicy;
import io.heliograph.alerting.delivery.ReceiverAddress;
import io.heliograph.alerting.notification.NotifierConfig;
import io.heliograph.alertingruntime.rules.RulesConfig;
import io.heliograph.base.tenant.TenantName;
import io.heliograph.receiver.ingest.Tenants;
import io.heliograph.server.access.ServerTls;
import io.heliograph.server.config.ConfigException;
import io.heliograph.server.config.ConfigKey;
import io.heliograph.server.config.Settings;
import io.heliograph.server.storage.HeapShares;
import io.heliograph.storage.budget.SearchBudget;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Builds the configuration of rules and notifications from the server's settings. */
final class RulesSettings {

  private RulesSettings() {}

  /**
   * Reads the settings.
   *
   * @param secrets replaces references to a tenant's secrets with their values
   * @throws ConfigException if a tenant name or an address is invalid
   */
  static RulesConfig read(Settings settings, BinaryOperator<String> secrets) {
    return new RulesConfig(
        files(settings),
        settings.duration(ConfigKey.RULES_INTERVAL),
        limits(settings),
        notifierConfig(settings, secrets));
  }

  /**
   * The hosts that tenants' receivers may connect to.
   *
   * @throws ConfigException if an entry is invalid
   */
  static DestinationPolicy destinationPolicy(Settings settings) {
    try {
      return DestinationPolicy.of(
          settings.list(ConfigKey.ALERTS_ALLOWED_DESTINATIONS),
          settings.list(ConfigKey.ALERTS_DENIED_DESTINATIONS));
    } catch (IllegalArgumentException e) {
      throw new ConfigException(String.valueOf(e.getMessage()));
    }
  }

  private static SearchBudget.Limits limits(Settings settings) {
    return new SearchBudget.Limits(
        settings.duration(ConfigKey.QUERY_TIMEOUT),
        settings.sizeBytes(ConfigKey.QUERY_MAX_DECODED_SIZE),
        settings.count(ConfigKey.QUERY_MAX_ROWS),
        HeapShares.ofThisProcess().ruleBytes(settings));
  }

  private static NotifierConfig notifierConfig(
      Settings settings, BinaryOperator<String> tenantSecrets) {
    UnaryOperator<String> secrets = text -> tenantSecrets.apply(Tenants.DEFAULT, text);
    return new NotifierConfig(
        Stream.<Destination>concat(
                receivers(settings, ConfigKey.ALERTS_ALERTMANAGERS, secrets).stream()
                    .map(Destination.Alertmanager::new),
                receivers(settings, ConfigKey.ALERTS_WEBHOOKS, secrets).stream()
                    .map(Destination.Webhook::new))
            .toList(),
        new TreeMap<>(settings.pairs(ConfigKey.ALERTS_EXTERNAL_LABELS)),
        address(ConfigKey.EXTERNAL_URL, ServerTls.externalUrl(settings)),
        DeliveryPolicy.DEFAULT,
        ServerTls.outgoingIfSet(settings));
  }

  private static List<ReceiverAddress> receivers(
      Settings settings, ConfigKey key, UnaryOperator<String> secrets) {
    try {
      return settings.list(key).stream().map(text -> ReceiverAddress.of(text, secrets)).toList();
    } catch (IllegalArgumentException e) {
      throw new ConfigException(key.key() + ": " + e.getMessage());
    }
  }

  /** An address may contain a password, so the error message omits it. */
  private static URI address(ConfigKey key, String text) {
    try {
      URI address = URI.create(text.replaceFirst("/+$", ""));
      if (List.of("http", "https").contains(String.valueOf(address.getScheme()))
          && address.getHost() != null) {
        return address;
      }
    } catch (IllegalArgumentException e) {
      // Reported below, like any other invalid address.
    }
    throw new ConfigException(
        key.key() + ": invalid URL (expected: a URL such as http://HOST:PORT)");
  }

  /** Paths and patterns of rule files by tenant. */
  private static Map<String, List<String>> files(Settings settings) {
    Map<String, List<String>> files = new TreeMap<>();
    List<String> defaultTenantFiles = settings.list(ConfigKey.RULES_FILES);
    if (!defaultTenantFiles.isEmpty()) {
      files.put(Tenants.DEFAULT, defaultTenantFiles);
    }
    settings
        .pairs(ConfigKey.RULES_TENANT_FILES)
        .forEach((tenant, pattern) -> {
          if (!TenantName.isValid(tenant) || files.putIfAbsent(tenant, List.of(pattern)) != null) {
            throw new ConfigException(
                "%s: '%s' (expected: a tenant other than those of %s)"
                    .formatted(
                        ConfigKey.RULES_TENANT_FILES.key(), tenant, ConfigKey.RULES_FILES.key()));
          }
        });
    return files;
  }
}
