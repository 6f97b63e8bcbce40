package io.heliograph.server.config;

import static java.util.Objects.requireNonNull;

import io.heliograph.base.tenant.TenantName;
import io.heliograph.ingestlog.Signal;
import io.heliograph.syntax.file.BooleanValues;
import io.heliograph.syntax.file.TextFiles;
import java.io.File;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The validated value of every configuration key. Immutable.
 *
 * <p>An unknown key or an invalid value causes a {@link ConfigException} that names the key, the
 * value's origin and the expected format.
 */
public final class Settings {

  /** The only sizes that may be 0. */
  private static final Set<ConfigKey> DISABLED_BY_ZERO =
      Set.of(
          ConfigKey.INGEST_LOG_BUSY_TENANT_SIZE,
          ConfigKey.QUERY_COLUMN_CACHE_SIZE,
          ConfigKey.QUERY_RESULT_CACHE_SIZE);

  /** The only durations that may be 0s. */
  private static final Set<ConfigKey> DELAYS =
      Set.of(
          ConfigKey.CLUSTER_SHARD_DELAY,
          ConfigKey.CLUSTER_SHARD_POINT_DELAY,
          ConfigKey.QUERY_ESTIMATE_AFTER);

  /** The limits above which stored data is deleted. */
  private static final Set<ConfigKey> STORE_SIZES =
      Stream.of(Signal.values())
          .map(SignalKeys::of)
          .flatMap(keys -> Stream.of(keys.maxSize(), keys.tenantMaxSize()))
          .collect(Collectors.toUnmodifiableSet());

  /** The smallest partition. A lower limit without a unit cannot have been meant as bytes. */
  private static final long UNITLESS_STORE_BYTES_MIN = 1 << 20;

  private static final Pattern ADDRESS =
      Pattern.compile("(\\[[0-9A-Fa-f:.]+]|[^:\\s]+):(\\d{1,5})");
  private static final Pattern PAIR = Pattern.compile("([^=\\s\\h]+)\\h*=\\h*(.+)");
  private static final String COMMAND_LINE = "the command line";
  private static final String ENVIRONMENT_PREFIX = "HELIOGRAPH_";

  /** Kubernetes sets these in every pod of a namespace with a Service named heliograph. */
  private static final Pattern SERVICE_LINK =
      Pattern.compile(".*_(SERVICE_HOST|SERVICE_PORT(_.+)?|PORT(_\\d+_(TCP|UDP|SCTP)(_.+)?)?)");

  private final Map<ConfigKey, SettingValue> values;

  private Settings(Map<ConfigKey, SettingValue> values) {
    this.values = values;
  }

  /**
   * @param file YAML file, when one was named
   * @param environment the process's variables; names without the prefix HELIOGRAPH_ are ignored
   * @param commandLine keys and values given as options
   */
  public static Settings resolve(
      Optional<Path> file, Map<String, String> environment, Map<String, String> commandLine) {
    Map<ConfigKey, SettingValue> values = new EnumMap<>(ConfigKey.class);
    for (ConfigKey key : ConfigKey.values()) {
      values.put(key, SettingValue.of(key, key.defaultValue(), "default"));
    }
    file.ifPresent(path ->
        ConfigFile.read(path)
            .forEach((name, value) ->
                key(name, value.origin()).ifPresent(key -> values.put(key, value))));
    putEnvironment(values, environment);
    commandLine.forEach((name, text) ->
        key(TextFiles.strip(name), COMMAND_LINE)
            .ifPresent(key -> putArgument(values, key, text, COMMAND_LINE)));
    Settings settings = new Settings(values);
    settings.check();
    return settings;
  }

  /** Empty for a removed key. */
  private static Optional<ConfigKey> key(String name, String origin) {
    if (!ConfigKey.allNames().contains(name)) {
      throw new ConfigException(
          "unknown key '%s' in %s (expected: one of those in docs/configuration.md%s)"
              .formatted(name, origin, suggestion(name)));
    }
    return ConfigKey.named(name);
  }

  /**
   * Adds a value from the environment or the command line, without the quotes and the carriage
   * return that an env file leaves around it. A path that exists as written stays as written:
   * earlier releases may have stored data or keys there.
   */
  private static void putArgument(
      Map<ConfigKey, SettingValue> values, ConfigKey key, String written, String origin) {
    String text = ListSyntax.unquoted(TextFiles.strip(written));
    String dataDir = requireNonNull(values.get(ConfigKey.DATA_DIR)).text();
    boolean isAsWritten =
        written.isBlank()
            || (key.kind() == ConfigKey.Kind.TEXT
                && (new File(written).exists() || new File(dataDir, written).exists()));
    values.put(key, SettingValue.of(key, isAsWritten ? written : text, origin));
  }

  private static void putEnvironment(
      Map<ConfigKey, SettingValue> values, Map<String, String> environment) {
    for (ConfigKey key : ConfigKey.values()) {
      String text = environment.get(key.environmentVariable());
      if (text != null) {
        putArgument(values, key, text, "environment variable " + key.environmentVariable());
      }
    }
    for (String variable : environment.keySet()) {
      if (variable.startsWith(ENVIRONMENT_PREFIX)
          && !NON_SERVER_VARIABLES.contains(variable)
          && !variable.startsWith("HELIOGRAPH_APPLY_SECRET_")
          && !(environment.containsKey("KUBERNETES_SERVICE_HOST")
              && SERVICE_LINK.matcher(variable).matches())
          && ConfigKey.allNames().stream().map(ConfigKey::variableOf).noneMatch(variable::equals)) {
        throw new ConfigException(
            "unknown environment variable " + variable + " (see docs/configuration.md)");
      }
    }
  }

  /** Read by the launcher script and the clients, not by the server. */
  private static final List<String> NON_SERVER_VARIABLES =
      List.of(
          "HELIOGRAPH_EXTRA_JARS",
          "HELIOGRAPH_JAVA_HOME",
          "HELIOGRAPH_JAVA_OPTS",
          "HELIOGRAPH_URL",
          "HELIOGRAPH_TOKEN",
          "HELIOGRAPH_CA_FILE");

  private static String suggestion(String name) {
    for (ConfigKey key : ConfigKey.values()) {
      String normalized = name.replace('_', '-').toLowerCase(java.util.Locale.ROOT);
      if (key.key().equals(normalized) || key.key().endsWith("." + normalized)) {
        return "; did you mean " + key.key() + "?";
      }
    }
    return "";
  }

  private void check() {
    for (ConfigKey key : ConfigKey.values()) {
      if (isAuto(key)) {
        continue;
      }
      switch (key.kind()) {
        case TEXT -> text(key);
        case ADDRESS -> address(key);
        case SIZE -> sizeBytes(key);
        case DURATION -> duration(key);
        case COUNT -> count(key);
        case LIST -> list(key);
        case TENANT_DURATIONS -> tenantDurations(key);
        case TENANT_SIZES -> tenantSizesBytes(key);
        case TENANT_COUNTS -> tenantCounts(key);
        case PAIRS -> pairs(key);
        case SWITCH -> enabled(key);
      }
    }
  }

  /** Whether the server derives the value. Only keys whose default is {@code auto} allow that. */
  public boolean isAuto(ConfigKey key) {
    return key.defaultValue().equals("auto") && value(key).text().trim().equalsIgnoreCase("auto");
  }

  /** Empty only if the key has no default either. */
  public String text(ConfigKey key) {
    String text = value(key).text();
    if (text.isBlank() && !key.defaultValue().isEmpty()) {
      throw invalidValue(key);
    }
    return text.isBlank() ? "" : text;
  }

  /** Port 0 is allowed: the system chooses one. */
  public InetSocketAddress address(ConfigKey key) {
    Matcher matcher = ADDRESS.matcher(TextFiles.strip(value(key).text()));
    if (!matcher.matches() || Integer.parseInt(matcher.group(2)) > 65_535) {
      throw invalidValue(key);
    }
    InetSocketAddress address =
        new InetSocketAddress(
            matcher.group(1).replaceAll("[\\[\\]]", ""), Integer.parseInt(matcher.group(2)));
    if (address.isUnresolved()) {
      throw new ConfigException(
          key.key()
              + ": host of '"
              + value(key).text()
              + "' cannot be resolved (expected: HOST:PORT)");
    }
    return address;
  }

  public long sizeBytes(ConfigKey key) {
    String text = value(key).text();
    return DISABLED_BY_ZERO.contains(key) && TextFiles.strip(text).equals("0")
        ? 0
        : sizeBytes(key, text);
  }

  /** The size, or {@code autoBytes} for the value {@code auto}. */
  public long sizeBytes(ConfigKey key, long autoBytes) {
    return isAuto(key) ? autoBytes : sizeBytes(key);
  }

  private long sizeBytes(ConfigKey key, String text) {
    String size = TextFiles.strip(text);
    long bytes = Quantities.sizeBytes(size).orElseThrow(() -> invalidValue(key));
    boolean hasUnit = Character.isLetter(size.charAt(size.length() - 1));
    if (!hasUnit && bytes < UNITLESS_STORE_BYTES_MIN && STORE_SIZES.contains(key)) {
      throw new ConfigException(
          "%s: '%s' from %s has no unit, and a limit of %d bytes would delete all data (expected: a size with a unit, such as %dGiB)"
              .formatted(key.key(), size, value(key).origin(), bytes, bytes));
    }
    return bytes;
  }

  public Duration duration(ConfigKey key) {
    String text = value(key).text();
    return DELAYS.contains(key) && TextFiles.strip(text).matches("0s?")
        ? Duration.ZERO
        : duration(key, text);
  }

  private Duration duration(ConfigKey key, String text) {
    return Quantities.duration(TextFiles.strip(text)).orElseThrow(() -> invalidValue(key));
  }

  public int count(ConfigKey key) {
    return count(key, value(key).text());
  }

  private int count(ConfigKey key, String text) {
    return Quantities.count(TextFiles.strip(text)).orElseThrow(() -> invalidValue(key));
  }

  public List<String> list(ConfigKey key) {
    return value(key).entries();
  }

  /** A duration for each tenant that has one. */
  public Map<String, Duration> tenantDurations(ConfigKey key) {
    return byTenant(key, text -> duration(key, text));
  }

  /** A size for each tenant that has one. */
  public Map<String, Long> tenantSizesBytes(ConfigKey key) {
    return byTenant(key, text -> sizeBytes(key, text));
  }

  /** A number for each tenant that has one. */
  public Map<String, Integer> tenantCounts(ConfigKey key) {
    return byTenant(key, text -> count(key, text));
  }

  private <T> Map<String, T> byTenant(ConfigKey key, Function<String, T> value) {
    Map<String, T> values = new TreeMap<>();
    pairs(key)
        .forEach((tenant, text) -> {
          if (!TenantName.isValid(tenant)) {
            throw invalidValue(key);
          }
          values.put(tenant, value.apply(text));
        });
    return values;
  }

  /** Parses the setting as {@code NAME=VALUE} pairs. */
  public Map<String, String> pairs(ConfigKey key) {
    Map<String, String> pairs = new TreeMap<>();
    for (String entry : list(key)) {
      Matcher matcher = PAIR.matcher(entry);
      if (!matcher.matches() || pairs.putIfAbsent(matcher.group(1), matcher.group(2)) != null) {
        throw invalidValue(key);
      }
    }
    return pairs;
  }

  public boolean enabled(ConfigKey key) {
    return BooleanValues.parse(TextFiles.strip(value(key).text()))
        .orElseThrow(() -> invalidValue(key));
  }

  /** The names of the settings whose values are written differently in the others. */
  public List<String> differences(Settings others) {
    return values.keySet().stream()
        .filter(key -> !value(key).text().equals(others.value(key).text()))
        .map(ConfigKey::key)
        .toList();
  }

  private SettingValue value(ConfigKey key) {
    SettingValue value = values.get(key);
    if (value == null) {
      throw new IllegalStateException("no value for " + key);
    }
    return value;
  }

  private ConfigException invalidValue(ConfigKey key) {
    SettingValue value = value(key);
    return new ConfigException(
        key.key()
            + ": '"
            + value.text()
            + "' from "
            + value.origin()
            + " (expected: "
            + key.kind().expected()
            + ")");
  }
}
