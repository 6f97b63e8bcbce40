package io.heliograph.logql.pipeline;

import io.heliograph.logql.syntax.Stage;
import io.heliograph.promql.series.Labels;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The labels of a line: stored ones, which are its stream's and its own, and the ones that stages
 * added. Where two have one name, the stream's keeps it and the other gets another one. Confined to
 * one thread.
 */
final class LineLabels {

  /** The suffix for a name that a stored label has already. */
  private static final String SUFFIX = "_extracted";

  /** Names that the query needs, with and without the suffix; all if empty. */
  private final Optional<Set<String>> wanted;

  private final Map<String, TextValue> given = new HashMap<>();

  /** Stored labels that are gone, or that stages gave another value. */
  private final Set<String> removed = new HashSet<>();

  /** Stored labels that may be left; null if all may. */
  private @Nullable Set<String> kept;

  private Labels stream = Labels.EMPTY;
  private Labels metadata = Labels.EMPTY;
  private String error = "";
  private String details = "";

  LineLabels(Optional<Set<String>> wanted) {
    this.wanted = wanted.map(LineLabels::withOriginals);
  }

  private static Set<String> withOriginals(Set<String> names) {
    Set<String> all = new HashSet<>(names);
    names.stream().filter(name -> name.endsWith(SUFFIX)).forEach(name -> all.add(original(name)));
    return all;
  }

  /** A suffixed name without its suffix. */
  private static String original(String name) {
    return name.substring(0, name.length() - SUFFIX.length());
  }

  /** Goes to the next line. */
  void begin(Labels ofStream, Labels ofLine) {
    stream = ofStream;
    metadata = ofLine;
    given.clear();
    removed.clear();
    kept = null;
    error = "";
    details = "";
  }

  /** The value of a label, empty if there is none. */
  String get(String name) {
    if (name.equals(Stage.ERROR)) {
      return error;
    }
    if (name.equals(Stage.ERROR_DETAILS)) {
      return details;
    }
    TextValue value = given.get(name);
    return value != null ? value.text() : isLeft(name) ? stored(name) : "";
  }

  private boolean isLeft(String name) {
    return !removed.contains(name) && (kept == null || kept.contains(name));
  }

  /** The value that was stored, whatever became of it. */
  private String stored(String name) {
    String value = stream.get(name);
    if (value.isEmpty()) {
      value = metadata.get(name);
    }
    if (value.isEmpty() && name.endsWith(SUFFIX)) {
      String original = original(name);
      value = stream.get(original).isEmpty() ? "" : metadata.get(original);
    }
    return value;
  }

  /** Whether a parser needs to take a label of this name from the line. */
  boolean isWanted(String name) {
    return wanted.isEmpty() || wanted.get().contains(name);
  }

  /** Adds a label that a parser found, if it is wanted. The first value of a name stays. */
  void extract(String name, TextValue value) {
    if (!isWanted(name) || name.isEmpty()) {
      return;
    }
    boolean isTaken = isOfErrors(name) || !stored(name).isEmpty();
    String free = isTaken ? name + SUFFIX : name;
    if (!isTaken || stored(free).isEmpty()) {
      given.putIfAbsent(free, value);
    }
  }

  private static boolean isOfErrors(String name) {
    return name.equals(Stage.ERROR) || name.equals(Stage.ERROR_DETAILS);
  }

  /** Gives a label another value; an empty one removes it. */
  void set(String name, String value) {
    remove(name);
    if (!value.isEmpty()) {
      given.put(name, new TextValue(value));
    }
  }

  void remove(String name) {
    if (name.equals(Stage.ERROR)) {
      error = "";
    }
    if (isOfErrors(name)) {
      details = "";
    }
    given.remove(name);
    if (!stored(name).isEmpty()) {
      removed.add(name);
    }
  }

  /** Removes all labels except {@code names} and the error labels. */
  void keep(Set<String> names) {
    given.keySet().retainAll(names);
    Set<String> before = kept;
    if (before == null) {
      kept = names;
    } else {
      kept = new HashSet<>(names);
      kept.retainAll(before);
    }
  }

  /**
   * Notes what went wrong.
   *
   * @param text says more, but not of this line alone: it tells series apart
   */
  void fail(String kind, String text) {
    error = kind;
    details = text;
  }

  boolean hasError() {
    return !error.isEmpty();
  }

  /** Whether there is nothing but the labels of the stream as it was. */
  boolean isStream() {
    return given.isEmpty()
        && removed.isEmpty()
        && kept == null
        && error.isEmpty()
        && metadata.equals(Labels.EMPTY);
  }

  /** The labels of the stream that are left. */
  Labels stream() {
    return left(stream);
  }

  private Labels left(Labels labels) {
    Labels rest = removed.isEmpty() ? labels : labels.without(removed);
    return kept == null ? rest : rest.only(kept);
  }

  /** The line's own stored labels that are left. */
  Labels metadata() {
    if (metadata.equals(Labels.EMPTY)) {
      return metadata;
    }
    Map<String, String> renamed = new TreeMap<>();
    metadata
        .toMap()
        .forEach((name, value) -> {
          String free = stream.get(name).isEmpty() ? name : name + SUFFIX;
          boolean isFree = stream.get(free).isEmpty() && metadata.get(free).isEmpty();
          if (free.equals(name) || isFree) {
            renamed.put(free, value);
          }
        });
    return left(Labels.of(renamed));
  }

  /** The labels that stages gave the line. */
  Map<String, String> given() {
    Map<String, String> values = new TreeMap<>();
    given.forEach((name, value) -> values.put(name, value.text()));
    if (hasError()) {
      values.put(Stage.ERROR, error);
      values.put(Stage.ERROR_DETAILS, details);
    }
    return values;
  }

  /** All labels together. */
  Labels all() {
    return stream().with(metadata()).with(Labels.of(given()));
  }
}
