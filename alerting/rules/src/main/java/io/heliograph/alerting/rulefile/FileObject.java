package io.heliograph.alerting.rulefile;

import io.heliograph.syntax.file.YamlExcerpts;
import io.heliograph.syntax.file.YamlMapping;
import io.heliograph.syntax.file.YamlValue;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A document of a YAML file, or an item of a Kubernetes list.
 *
 * @param kind empty if it is not a Kubernetes or OpenSLO object
 */
record FileObject(String apiVersion, String kind, YamlValue value) {

  static final String RULE_KINDS = "PrometheusRule, or Loki's AlertingRule or RecordingRule";

  private static final String LIST = "List";
  private static final String LOKI = "loki.grafana.com/";
  private static final Pattern OPENSLO_KIND =
      Pattern.compile("(?i)sl[oi]|service|datasource|alert(policy|condition|notificationtarget)");

  /** Fields of Prometheus's configuration and tests, Grafana's provisioning, and Helm's log. */
  private static final List<String> OTHER_TOOLS =
      List.of("rule_files", "providers", "datasources", "Pulled");

  /** The objects of all documents. */
  static List<FileObject> parseAll(String text) {
    return YamlValue.parseAll(text).stream()
        .flatMap(
            document -> isListOfObjects(document) ? document.items().stream() : Stream.of(document))
        .flatMap(document -> of(document, "", "").items())
        .toList();
  }

  private static boolean isListOfObjects(YamlValue document) {
    return document.items().stream().anyMatch(item -> item.find("kind").isPresent());
  }

  private static FileObject of(YamlValue value, String defaultVersion, String defaultKind) {
    return new FileObject(
        text(field(value, "apiVersion")).orElse(defaultVersion),
        text(field(value, "kind")).orElse(defaultKind),
        value);
  }

  /** Fails on a duplicate key, because a missing {@code ---} would hide an object. */
  private static Optional<YamlValue> field(YamlValue object, String name) {
    return object.mapping().fields().stream()
        .filter(field -> field.name().equalsIgnoreCase(name) && !field.value().isNull())
        .map(YamlMapping.Field::value)
        .findFirst();
  }

  private static Optional<String> text(Optional<YamlValue> value) {
    return value.filter(one -> !one.isList() && !one.isMapping()).map(YamlValue::text);
  }

  /** The items of a {@code List} or a typed list, or else this object. */
  private Stream<FileObject> items() {
    List<YamlValue> items =
        field(value, "items").map(YamlValue::items).orElse(List.of()).stream()
            .filter(item -> !item.isNull())
            .toList();
    if (!kind.endsWith(LIST) || items.isEmpty()) {
      return Stream.of(this);
    }
    String itemKind = kind.substring(0, kind.length() - LIST.length());
    return items.stream()
        .map(item ->
            of(item, itemKind.isEmpty() ? "" : apiVersion, itemKind.isEmpty() ? "?" : itemKind));
  }

  /** Its name, prefixed with its namespace if it has one: {@code monitoring/node}. */
  String name() {
    return (metadata("namespace").isEmpty() ? "" : metadata("namespace") + "/") + metadata("name");
  }

  private String metadata(String name) {
    return hasRules()
        ? value.mapping().mapping("metadata").text(name)
        : text(value.find("metadata").flatMap(metadata -> metadata.find(name))).orElse("");
  }

  /** Identifies the object in its file. Loki's two kinds of objects may share a name. */
  String key() {
    return hasLokiRules() ? kind + "/" + name() : name();
  }

  boolean isList() {
    return kind.endsWith(LIST);
  }

  boolean hasRules() {
    return kind.isEmpty()
        ? value.find("groups").isPresent()
            || OTHER_TOOLS.stream().allMatch(name -> field(value, name).isEmpty())
        : kind.equals("PrometheusRule") || hasLokiRules();
  }

  /** OpenShift also has an {@code AlertingRule}, in another API group. */
  boolean hasLokiRules() {
    return (kind.equals("AlertingRule") || kind.equals("RecordingRule"))
        && apiVersion.startsWith(LOKI);
  }

  boolean isOpenSlo() {
    return !hasRules()
        && (apiVersion.isEmpty()
            ? OPENSLO_KIND.matcher(kind).matches()
            : apiVersion.matches("(?i)openslo.*"));
  }

  /** Whether it has the shape of rules or of an SLO, whatever its kind. */
  boolean resemblesAlerts() {
    Optional<YamlValue> spec = value.find("spec");
    return spec.flatMap(one -> one.find("objectives").or(() -> one.find("slos"))).isPresent()
        || spec.orElse(value).find("groups").stream()
            .flatMap(groups -> groups.items().stream())
            .anyMatch(group -> group.find("rules").isPresent());
  }

  /**
   * Rejects an object that seems misspelled or truncated, rather than meant for another program.
   */
  void requireIdentified() {
    if (kind.isEmpty() || isOpenSlo() || kind.equals("Kustomization")) {
      return;
    }
    boolean hasSpec =
        value.mapping().fields().stream().anyMatch(field -> field.name().equals("spec"));
    if (hasRules()) {
      if (!hasSpec) {
        throw value.error(kind + " has no spec");
      }
    } else if (isList()) {
      if (value.find("items").filter(items -> !items.items().isEmpty()).isPresent()) {
        throw value.error("a list within a list (expected: objects)");
      }
    } else if (isMisspelled(hasSpec)) {
      throw value.error(
          "unknown kind '%s' in apiVersion '%s' (expected: %s; or an OpenSLO object)"
              .formatted(kind, apiVersion, RULE_KINDS));
    }
  }

  private boolean isMisspelled(boolean hasSpec) {
    if (apiVersion.startsWith("monitoring.coreos.com/") || apiVersion.startsWith(LOKI)) {
      return resemblesAlerts() || !hasSpec;
    }
    // The API group of a custom resource has a dot.
    return apiVersion.isEmpty() || (resemblesAlerts() && !apiVersion.contains("."));
  }

  /** A document with only the fields that {@link RuleFile} reads. */
  String rulesText() {
    if (kind.isEmpty()) {
      return YamlExcerpts.write(value);
    }
    Map<String, Object> names = new LinkedHashMap<>();
    Stream.of("name", "namespace")
        .filter(name -> !metadata(name).isEmpty())
        .forEach(name -> names.put(name, metadata(name)));
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("apiVersion", apiVersion);
    fields.put("kind", kind);
    fields.put("metadata", names);
    fields.put("spec", Map.of());
    field(value, "spec").ifPresent(spec -> fields.put("spec", spec));
    return YamlExcerpts.write(fields);
  }
}
