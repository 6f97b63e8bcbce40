package io.heliograph.analysis.slo.openslo;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import io.heliograph.api.v1.SloFile;
import io.heliograph.syntax.file.FileSyntaxException;
import io.heliograph.syntax.file.YamlText;
import io.heliograph.syntax.file.YamlValue;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The objects of all files of an import, and its notices. Confined to one thread. */
final class SpecObjects {

  private static final Set<String> KINDS =
      Set.of(
          "slo",
          "sli",
          "datasource",
          "service",
          "alertpolicy",
          "alertcondition",
          "alertnotificationtarget");

  private record Key(String kind, String name) {}

  private final ListMultimap<String, SpecValue> byKind = ArrayListMultimap.create();
  private final Map<Key, SpecValue> byName = new HashMap<>();
  private final Set<String> notices = new LinkedHashSet<>();
  private final Set<String> errors;

  /**
   * @param errors receives the objects that are not understood
   */
  SpecObjects(Set<String> errors) {
    this.errors = errors;
  }

  /**
   * Adds a file's objects: its documents, or the items of a top-level list or Kubernetes List.
   *
   * @throws IllegalArgumentException if the file is neither YAML nor JSON
   */
  void add(SloFile file) {
    String name = file.getName().isEmpty() ? "file" : file.getName();
    try {
      for (YamlValue document :
          YamlValue.parseAll(YamlText.decode(file.getContent().toByteArray()))) {
        for (SpecValue object : new SpecValue(name, "", document).items()) {
          (kind(object).equals("list") ? object.list("items") : List.of(object)).forEach(this::add);
        }
      }
    } catch (FileSyntaxException e) {
      throw new IllegalArgumentException(name + ":" + e.getMessage(), e);
    }
  }

  private void add(SpecValue object) {
    String kind = kind(object);
    String version = object.find("apiVersion").map(SpecValue::keyword).orElse("openslo");
    if (!KINDS.contains(kind)
        && version.startsWith("openslo")
        && object.find("apiVersion").isPresent()) {
      errors.add(
          object.at("unknown kind '" + kind + "' (expected: an OpenSLO kind, such as SLO or SLI)"));
      return;
    }
    if (!KINDS.contains(kind) || !version.startsWith("openslo")) {
      notice(object, "skipped an object that is not an OpenSLO object");
      return;
    }
    byKind.put(kind, object);
    object
        .find("metadata")
        .flatMap(metadata -> metadata.find("name"))
        .ifPresent(name -> {
          if (byName.putIfAbsent(new Key(kind, name.literal()), object) != null
              && !kind.equals("slo")) {
            notice(name, "an earlier object has the same kind and name, and is used instead");
          }
        });
  }

  private static String kind(SpecValue object) {
    return object.find("kind").map(SpecValue::keyword).orElse("");
  }

  List<SpecValue> slos() {
    return byKind.get("slo");
  }

  /** The spec of the object that a value names. */
  Optional<SpecValue> spec(String kind, SpecValue reference) {
    return Optional.ofNullable(
            byName.get(new Key(kind.toLowerCase(Locale.ROOT), reference.literal())))
        .map(object -> object.require("spec"));
  }

  /** The spec of an inline object, which may be written without its envelope. */
  static SpecValue inlineSpec(SpecValue object) {
    return object.find("spec").orElse(object);
  }

  /** Reports a part of a file that was ignored or interpreted. */
  void notice(SpecValue value, String message) {
    notices.add(value.at(message));
  }

  /** Reports the fields of a mapping that have none of the names. */
  void noticeOthers(SpecValue mapping, List<String> names) {
    mapping.fields().stream()
        .filter(field -> names.stream().noneMatch(field.key()::equalsIgnoreCase))
        .forEach(field -> notice(field, "ignored the unknown field " + field.key()));
  }

  Set<String> notices() {
    return notices;
  }
}
