package io.heliograph.logql.pipeline;

import static io.heliograph.logql.syntax.Stage.SUFFIX;

import io.heliograph.logql.pipeline.TextValue.Decoding;
import io.heliograph.logql.syntax.Stage;
import io.heliograph.promql.series.Labels;
import io.heliograph.storage.budget.Reservation;
import io.heliograph.storage.budget.SearchBudget;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The labels of a line: its stream labels, its structured metadata, and the labels added by stages.
 * On a name conflict, the stream label keeps the name and the other label gets a suffix. Confined
 * to one thread.
 */
final class LineLabels {

  /** Maximum number of slots reused from one line to the next. */
  private static final int SLOTS_MAX = 10_000;

  /** The memory of a slot, without the text of its name. */
  private static final int SLOT_BYTES = 200;

  /** Slots are reserved in chunks of this size, so usual lines reserve nothing. */
  private static final int RESERVATION_CHUNK_BYTES = 1 << 20;

  /**
   * A nested name repeats its outer keys. If an object with a key of 100 kB has 10,000 members, a
   * line of 200 kB has 1 GB of names. So the time is checked for each name above this length.
   */
  private static final int UNCHECKED_NAME_LENGTH_MAX = 1_000;

  /** The changes that stages made to one label of the current line. */
  private static final class Slot {
    final String name;
    final TextValue value;

    /** Whether {@link #value} is set. */
    boolean hasValue;

    /** Whether a value was set, even if a later stage removed it. */
    boolean wasSet;

    /** The parser that set the value under a name that it lists; else null. */
    @Nullable Action lister;

    /** Whether the stored label is removed. */
    boolean isRemoved;

    /** Whether the slot is in {@link #changed}. */
    boolean isChanged;

    Slot(String name, TextValue value) {
      this.name = name;
      this.value = value;
    }
  }

  /** Names that the query needs; all if empty. */
  private final Optional<Set<String>> wanted;

  private final Map<String, Slot> slots = new HashMap<>();
  private final List<Slot> changed = new ArrayList<>();
  private final StringCache strings = new StringCache();
  private final SearchBudget budget;
  private final Reservation memory;
  private long slotsBytes;

  /** The result of {@link #value} for labels that no stage has set. */
  private final TextValue unchanged = new TextValue(strings);

  /** The stored labels that keep stages allow; null if all are allowed. */
  private @Nullable Set<String> kept;

  private Labels stream = Labels.EMPTY;
  private Labels metadata = Labels.EMPTY;
  private String error = "";
  private String details = "";

  LineLabels(Optional<Set<String>> wanted, SearchBudget budget) {
    this.budget = budget;
    this.memory = new Reservation(budget);
    this.wanted = wanted;
  }

  /** A suffixed name without its suffix. */
  static String original(String name) {
    return name.substring(0, name.length() - SUFFIX.length());
  }

  /** Resets the labels for the next line. */
  void begin(Labels streamLabels, Labels lineMetadata) {
    stream = streamLabels;
    metadata = lineMetadata;
    for (int i = 0; i < changed.size(); i++) {
      Slot slot = changed.get(i);
      slot.hasValue = false;
      slot.wasSet = false;
      slot.lister = null;
      slot.isRemoved = false;
      slot.isChanged = false;
    }
    changed.clear();
    if (slots.size() > SLOTS_MAX) {
      slots.clear();
      slotsBytes = 0;
    }
    kept = null;
    error = metadata.get(Stage.ERROR);
    details = "";
  }

  /** The value of a label, empty if there is none. */
  String get(String name) {
    return value(name).text();
  }

  /** Returns a label's value without creating a string. Valid until the next call. */
  TextValue value(String name) {
    Slot slot = changed.isEmpty() ? null : slots.get(name);
    if (name.equals(Stage.ERROR)) {
      unchanged.set(error);
    } else if (name.equals(Stage.ERROR_DETAILS)) {
      unchanged.set(details);
    } else if (slot != null && slot.hasValue) {
      return slot.value;
    } else {
      unchanged.set(isRetained(name, slot) ? stored(name) : "");
    }
    return unchanged;
  }

  private boolean isRetained(String name, @Nullable Slot slot) {
    return (slot == null || !slot.isRemoved) && (kept == null || kept.contains(name));
  }

  private Slot change(String name) {
    Slot slot = slots.get(name);
    if (slot == null) {
      slotsBytes += SLOT_BYTES + name.length();
      memory.growTo(slotsBytes / RESERVATION_CHUNK_BYTES * RESERVATION_CHUNK_BYTES);
      slot = new Slot(name, new TextValue(strings));
      slots.put(name, slot);
    }
    if (!slot.isChanged) {
      slot.isChanged = true;
      changed.add(slot);
    }
    return slot;
  }

  /** Returns the stored value, ignoring changes by stages. */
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

  private boolean isWanted(String name) {
    return wanted.isEmpty() || wanted.get().contains(name);
  }

  /** Adds a parsed label if the query needs it. The first value for a name wins. */
  void extract(String name, byte[] text, int from, int to, Decoding decoding) {
    extract(null, name, text, from, to, decoding);
  }

  /**
   * @param lister the parser, if the query lists this name, as in {@code json a="b"}. Its first
   *     value then replaces that of an earlier stage, unless it needs the suffix
   */
  void extract(
      @Nullable Action lister, String name, byte[] text, int from, int to, Decoding decoding) {
    if (name.length() > UNCHECKED_NAME_LENGTH_MAX) {
      budget.checkTime();
    }
    if (!isWanted(name) || name.isEmpty()) {
      return;
    }
    boolean isTaken = isTaken(name);
    Slot slot = change(isTaken ? name + SUFFIX : name);
    if (!slot.wasSet || (lister != null && !isTaken && !lister.equals(slot.lister))) {
      slot.wasSet = true;
      slot.lister = isTaken ? null : lister;
      slot.hasValue = true;
      slot.value.set(text, from, to, decoding);
    }
  }

  /** Whether a parsed label with this name needs the suffix. */
  boolean isTaken(String name) {
    if (stored(name).isEmpty()) {
      return Stage.isErrorLabel(name);
    }
    Slot slot = slots.get(name);
    boolean isReplaced = slot != null && slot.hasValue && stream.get(name).isEmpty();
    return isRetained(name, slot) && !isReplaced;
  }

  /** Sets a label's value. An empty value removes the label. */
  void set(String name, String value) {
    Slot slot = change(name);
    slot.wasSet = true;
    slot.lister = null;
    slot.hasValue = !value.isEmpty();
    slot.isRemoved |= value.isEmpty();
    slot.value.set(value);
  }

  void remove(String name) {
    if (name.equals(Stage.ERROR)) {
      error = "";
    }
    if (name.equals(Stage.ERROR_DETAILS)) {
      details = "";
    }
    Slot slot = changed.isEmpty() ? null : slots.get(name);
    if (slot != null) {
      slot.hasValue = false;
    }
    if (!stored(name).isEmpty()) {
      change(name).isRemoved = true;
    }
  }

  /** Removes all labels except {@code names} and the error labels. */
  void keep(Set<String> names) {
    for (int i = 0; i < changed.size(); i++) {
      Slot slot = changed.get(i);
      slot.hasValue &= names.contains(slot.name);
    }
    Set<String> before = kept;
    if (before == null) {
      kept = names;
    } else {
      kept = new HashSet<>(names);
      kept.retainAll(before);
    }
  }

  /**
   * Sets the error labels.
   *
   * @param text the error details; must not be specific to the line, because it becomes a series
   *     label
   */
  void fail(String kind, String text) {
    error = kind;
    details = text;
  }

  /**
   * Sets the error of a JSON parser. Loki stops reading a line once it has all labels that a metric
   * query needs, so {@code sum by (level) (rate({} | json [1m]))} accepts a line that is cut after
   * its level.
   */
  void failJson() {
    if (wanted.isEmpty() || !wereSet(wanted.get())) {
      fail("JSONParserErr", "no JSON object");
    }
  }

  private boolean wereSet(Set<String> names) {
    int count = 0;
    for (int i = 0; i < changed.size(); i++) {
      count += changed.get(i).wasSet && names.contains(changed.get(i).name) ? 1 : 0;
    }
    return count == names.size();
  }

  boolean hasError() {
    return !error.isEmpty();
  }

  /** Whether the line has only its unmodified stream labels. */
  boolean isStream() {
    return changed.isEmpty()
        && kept == null
        && error.isEmpty()
        && details.isEmpty()
        && metadata.equals(Labels.EMPTY);
  }

  /** The remaining stream labels. */
  Labels stream() {
    return retained(stream);
  }

  private Labels retained(Labels labels) {
    Set<String> removed = new HashSet<>();
    for (Slot slot : changed) {
      if (slot.isRemoved || slot.hasValue) {
        removed.add(slot.name);
      }
    }
    Labels rest = removed.isEmpty() ? labels : labels.without(removed);
    return kept == null ? rest : rest.only(kept);
  }

  /** The remaining structured metadata. */
  Labels metadata() {
    if (!metadata.sharesNameWith(stream)) {
      return retained(metadata);
    }
    Map<String, String> renamed = new TreeMap<>();
    metadata.forEach((name, value) -> {
      String uniqueName = stream.get(name).isEmpty() ? name : name + SUFFIX;
      boolean isFree = stream.get(uniqueName).isEmpty() && metadata.get(uniqueName).isEmpty();
      if (uniqueName.equals(name) || isFree) {
        renamed.put(uniqueName, value);
      }
    });
    return retained(Labels.of(renamed));
  }

  /** The labels set by stages. */
  Map<String, String> given() {
    Map<String, String> values = new TreeMap<>();
    for (Slot slot : changed) {
      if (slot.hasValue) {
        values.put(slot.name, slot.value.text());
      }
    }
    if (hasError()) {
      values.put(Stage.ERROR, error);
    }
    if (!details.isEmpty()) {
      values.put(Stage.ERROR_DETAILS, details);
    }
    return values;
  }

  /** All labels together. */
  Labels all() {
    return stream().with(metadata()).with(Labels.of(given()));
  }
}
