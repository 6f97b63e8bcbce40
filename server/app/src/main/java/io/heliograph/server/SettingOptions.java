package io.heliograph.server;

import io.heliograph.base.net.OutgoingProxy;
import io.heliograph.server.config.ConfigException;
import io.heliograph.server.config.ConfigKey;
import io.heliograph.server.config.Settings;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The command-line options through which each server program receives its settings. */
final class SettingOptions {

  @Option(
      names = "--config",
      paramLabel = "FILE",
      description = "YAML configuration file; see docs/configuration.md")
  private @Nullable Path config;

  @Option(names = "--set", paramLabel = "KEY=VALUE", description = "set any configuration key")
  private Map<String, String> others = new LinkedHashMap<>();

  /**
   * Resolves the settings from the file, the environment and the command line, and applies the
   * proxy variables to this process.
   *
   * @param named the keys that were set through dedicated options
   */
  Settings resolve(Map<ConfigKey, String> named) {
    try {
      OutgoingProxy.install(System.getenv());
    } catch (IllegalArgumentException e) {
      throw new ConfigException(String.valueOf(e.getMessage()));
    }
    Map<String, String> keys = new LinkedHashMap<>(others);
    named.forEach((key, value) -> keys.put(key.key(), value));
    return Settings.resolve(Optional.ofNullable(config), System.getenv(), keys);
  }
}
