package io.heliograph.receiver.redaction;

import static io.heliograph.receiver.redaction.TextRedactor.MASK;
import static io.heliograph.receiver.redaction.TextRedactor.NOTHING;
import static java.nio.charset.StandardCharsets.US_ASCII;

import io.heliograph.receiver.ingest.FullException;
import io.heliograph.receiver.ingest.RequestBuffer;
import io.heliograph.receiver.ingest.WorkingMemory;
import io.heliograph.receiver.redaction.FieldShape.Kind;
import io.heliograph.wire.ByteText;
import io.heliograph.wire.OtlpTag;
import io.heliograph.wire.Slice;
import io.heliograph.wire.Utf8;
import io.heliograph.wire.WireCursor;
import io.heliograph.wire.WireType;
import io.heliograph.wire.WireWriter;
import io.heliograph.wire.validation.ItemValidator;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Applies rules to one request, in one pass over its bytes. Confined to one thread. */
final class RequestRedactor {

  /*
   * The log stores the raw bytes, not the parsed message. Every occurrence of every field is
   * therefore inspected, including fields that a later one overrides and items that will be
   * rejected. Content that cannot be inspected is removed: unknown fields, groups, and values
   * nested deeper than the validator reads. Such values remain as empty messages, so that the
   * validator still rejects their items. The depth limit also bounds the recursion.
   */

  private static final byte[] KUBERNETES_PREFIX = "kube_".getBytes(US_ASCII);
  private static final int TRACE_ID_BYTES = 16;
  private static final int SPAN_ID_BYTES = 8;
  private static final int BODY_ENTRY_DEPTH = 2;

  private static final Set<Kind> STRINGS =
      EnumSet.of(Kind.TEXT, Kind.BYTES, Kind.TRACE_ID, Kind.SPAN_ID);

  /** Rules also see a string decoded, without its colours, and without its escapes. */
  private static final int COPIES = 4;

  private final byte[] bytes;
  private final int length;
  private final RuleSet rules;
  private final TenantHash hash;
  private final long[] counts;
  private final EditedRequest edited;
  private final WordMatches matches;
  private final WireCursor keys = new WireCursor();
  private final WireWriter value = new WireWriter(64);
  private final List<WireCursor> cursors = new ArrayList<>();
  private final TextRedactor textRedactor;
  private final JournalRedactor journal;
  private final WorkingMemory memory;

  /**
   * The length of string whose copies {@link #memory} covers. Those of short ones are not counted.
   */
  private int longestBytes = 64 << 10;

  private int level;
  private boolean isInBody;

  /** The AnyValue that replaces the value of the current entry, if that is a journald message. */
  private byte @Nullable [] journalValue;

  /** In kube-state-metrics the label {@code secret} names an object; a mask would merge series. */
  private boolean isInKubernetesMetric;

  /**
   * @param counts the counters to increment: one per rule, and a last one for unknown fields
   */
  RequestRedactor(RequestBuffer original, RuleSet rules, TenantHash hash, long[] counts) {
    this.bytes = original.bytes();
    this.length = original.length();
    this.rules = rules;
    this.hash = hash;
    this.counts = counts;
    this.memory = new WorkingMemory(original);
    this.edited = new EditedRequest(original);
    this.matches = new WordMatches(rules);
    this.textRedactor = new TextRedactor(bytes, rules, matches, hash, edited::replace, counts);
    this.journal = new JournalRedactor(original, rules, matches, hash, counts);
  }

  /** As {@link EditedRequest#finish}. */
  RequestBuffer redact(FieldShape request) throws FullException {
    try {
      message(request, 0, length, 0, RuleSet.NONE);
      return edited.finish();
    } finally {
      edited.abandon();
      memory.close();
    }
  }

  /**
   * @param depth the nesting depth of values, as the validator counts it
   * @param keyRule the rule that masks or hashes the value, if the message is a KeyValue
   */
  private void message(FieldShape shape, int from, int to, int depth, int keyRule)
      throws FullException {
    if (level == cursors.size()) {
      cursors.add(new WireCursor());
    }
    WireCursor cursor = cursors.get(level++).reset(bytes, from, to - from);
    for (int start = from; start < to; start = cursor.end()) {
      boolean isField = cursor.nextField();
      if (WireType.of(bytes[start]) == WireType.GROUP_START) {
        removeUnknown(start, cursor.groupEnd());
        start = cursor.groupEnd();
      }
      if (isField) {
        switch (shape.field(cursor.tag()).kind()) {
          case UNKNOWN -> removeUnknown(start, cursor.end());
          case NUMBERS -> {}
          case TEXT, BYTES, TRACE_ID, SPAN_ID, KEY_VALUE, ANY_VALUE, METRIC, MESSAGE ->
              field(shape, cursor, start, depth, keyRule);
        }
      }
    }
    level--;
  }

  /** Redacts the cursor's current length-delimited field, whose tag is at {@code start}. */
  private void field(FieldShape parent, WireCursor cursor, int start, int depth, int parentRule)
      throws FullException {
    FieldShape shape = parent.field(cursor.tag());
    int from = cursor.offset();
    int to = cursor.end();
    boolean isDeeper =
        shape.kind() == Kind.KEY_VALUE
            || (shape.kind() == Kind.ANY_VALUE && parent.kind() != Kind.KEY_VALUE);
    int ownDepth = isDeeper ? depth + 1 : depth;
    boolean isTooDeep = ownDepth > ItemValidator.VALUE_DEPTH_MAX;
    int keyRule = shape.kind() == Kind.KEY_VALUE && !isTooDeep ? keyRule(from, to) : RuleSet.NONE;
    if (keyRule != RuleSet.NONE) {
      counts[keyRule]++;
      if (rules.action(keyRule) == RedactionAction.DROP) {
        edited.replace(start, to, NOTHING);
        return;
      }
    }
    if (depth == 0) {
      // A log body is the only AnyValue that is not inside an attribute.
      isInBody = shape.kind() == Kind.ANY_VALUE;
    }
    int lengthIndex = afterVarint(start);
    int lengthPosition = edited.positionOf(lengthIndex);
    int changes = edited.changes();
    if (isTooDeep) {
      removeUnknown(from, to);
    } else if (shape.kind() == Kind.ANY_VALUE && parentRule != RuleSet.NONE) {
      replaceValue(from, to, parentRule);
    } else if (shape.kind() == Kind.ANY_VALUE && journalValue != null) {
      edited.replace(from, to, journalValue);
      // Protobuf merges the occurrences of a value, so the text includes the later ones.
      journalValue = NOTHING;
    } else if (isInBody && shape.kind() == Kind.KEY_VALUE && ownDepth == BODY_ENTRY_DEPTH) {
      journalValue = keyRule == RuleSet.NONE ? journal.redactedValue(from, to) : null;
      content(shape, from, to, ownDepth, keyRule);
      journalValue = null;
    } else {
      content(shape, from, to, ownDepth, keyRule);
    }
    if (edited.changes() != changes) {
      edited.correctLength(lengthPosition, from - lengthIndex, to);
    }
  }

  private void content(FieldShape shape, int from, int to, int depth, int keyRule)
      throws FullException {
    if (to - from > longestBytes && STRINGS.contains(shape.kind())) {
      FullException.check(memory.add((long) COPIES * (to - from - longestBytes)));
      longestBytes = to - from;
    }
    switch (shape.kind()) {
      case TEXT -> textRedactor.redact(from, to);
      case BYTES -> bytesValue(from, to);
      case TRACE_ID -> id(from, to, TRACE_ID_BYTES);
      case SPAN_ID -> id(from, to, SPAN_ID_BYTES);
      case KEY_VALUE, ANY_VALUE, MESSAGE -> message(shape, from, to, depth, keyRule);
      case METRIC -> {
        isInKubernetesMetric = hasKubernetesName(from, to);
        message(shape, from, to, depth, keyRule);
        isInKubernetesMetric = false;
      }
      case NUMBERS, UNKNOWN -> {}
    }
  }

  /** Searches see bytes as {@linkplain ByteText text}, so patterns must see the same letters. */
  private void bytesValue(int from, int to) throws FullException {
    if (Utf8.isValid(bytes, from, to - from)) {
      textRedactor.redact(from, to);
      return;
    }
    Slice value = new Slice().wrap(bytes, from, to - from);
    Slice text = ByteText.decode(value);
    new TextRedactor(text.array(), rules, matches, hash, new DecodedEdits(value, edited), counts)
        .redact(0, text.length());
  }

  private boolean hasKubernetesName(int from, int to) {
    keys.reset(bytes, from, to - from);
    while (keys.nextField()) {
      if (keys.tag() == OtlpTag.Metric.NAME) {
        int end = Math.min(keys.end(), keys.offset() + KUBERNETES_PREFIX.length);
        return Arrays.equals(
            bytes, keys.offset(), end, KUBERNETES_PREFIX, 0, KUBERNETES_PREFIX.length);
      }
    }
    return false;
  }

  /** The strongest rule for any key of a KeyValue. The key may follow the value or occur twice. */
  private int keyRule(int from, int to) {
    int rule = RuleSet.NONE;
    keys.reset(bytes, from, to - from);
    while (keys.nextField()) {
      if (keys.tag() == OtlpTag.KeyValue.KEY) {
        rule =
            rules.stronger(
                rule, rules.ofKey(bytes, keys.offset(), keys.end(), !isInKubernetesMetric));
      }
    }
    return rule;
  }

  private void replaceValue(int from, int to, int rule) throws FullException {
    byte[] text =
        rules.action(rule) == RedactionAction.HASH ? hash.ofValue(bytes, from, to - from) : MASK;
    edited.replace(
        from, to, value.reset().bytes(OtlpTag.AnyValue.STRING_VALUE, text).toByteArray());
  }

  /**
   * An ID of the wrong length may contain any text. If a rule matches, it is zeroed and stays
   * invalid.
   */
  private void id(int from, int to, int idBytes) throws FullException {
    if (to - from != idBytes) {
      matches.reset(bytes, from, to);
      if (matches.next()) {
        counts[matches.rule()]++;
        edited.replace(from, to, new byte[to - from]);
      }
    }
  }

  private void removeUnknown(int from, int to) throws FullException {
    if (from < to) {
      counts[counts.length - 1]++;
      edited.replace(from, to, NOTHING);
    }
  }

  private int afterVarint(int index) {
    int last = index;
    while (bytes[last] < 0) {
      last++;
    }
    return last + 1;
  }
}
