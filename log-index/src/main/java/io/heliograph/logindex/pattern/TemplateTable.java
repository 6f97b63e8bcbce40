package io.heliograph.logindex.pattern;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.primitives.Longs;
import io.heliograph.storage.encoding.ByteInput;
import io.heliograph.storage.encoding.ByteOutput;
import io.heliograph.storage.encoding.CorruptBytesException;
import io.heliograph.storage.page.Bytes;
import io.heliograph.storage.page.BytesDictionary;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** The templates of some records. Confined to one thread at a time. */
public final class TemplateTable {

  private static final Comparator<PatternTemplate> MAX_RECORDS_FIRST =
      Comparator.<PatternTemplate>comparingLong(
              template -> template.tally().count + template.tally().baselineCount)
          .reversed()
          .thenComparing(PatternTemplate::text);

  final BytesDictionary texts = new BytesDictionary();

  /** The tally of each template. */
  final List<TemplateCounts> tallies = new ArrayList<>();

  /** Number of records, including those without a string body. */
  long records;

  /** Whether rare patterns were evicted because there were too many. */
  boolean hasForgotten;

  TemplateTable() {}

  /** Merges another table into this one, taking ownership of its tallies. */
  void addAll(TemplateTable others) {
    records += others.records;
    hasForgotten |= others.hasForgotten;
    for (int i = 0; i < others.tallies.size(); i++) {
      int template = texts.add(others.texts.data(), others.texts.start(i), others.texts.length(i));
      if (template == tallies.size()) {
        tallies.add(others.tallies.get(i));
      } else {
        tallies.get(template).add(others.tallies.get(i));
      }
    }
  }

  /** {@linkplain RecordKey#shifted Shifts} the keys of the latest records. */
  void shift(int distance) {
    for (TemplateCounts tally : tallies) {
      if (tally.last != null) {
        tally.last = tally.last.shifted(distance);
      }
    }
  }

  /** Approximate memory use. */
  long sizeBytes() {
    return texts.sizeBytes()
        + (tallies.isEmpty() ? 0 : tallies.size() * tallies.getFirst().sizeBytes());
  }

  /**
   * Returns a table with the most frequent of the merged templates.
   *
   * @param timeoutCheck called periodically; may throw to abort
   */
  TemplateTable reduced(int max, Runnable timeoutCheck) {
    List<PatternTemplate> merged = merged(timeoutCheck);
    TemplateTable kept = new TemplateTable();
    kept.records = records;
    kept.hasForgotten = hasForgotten || merged.size() > max;
    for (PatternTemplate template : merged.subList(0, Math.min(merged.size(), max))) {
      kept.texts.add(template.text());
      kept.tallies.add(template.tally());
    }
    return kept;
  }

  private List<PatternTemplate> merged(Runnable timeoutCheck) {
    List<PatternTemplate> templates = new ArrayList<>(tallies.size());
    for (int i = 0; i < tallies.size(); i++) {
      templates.add(new PatternTemplate(texts.entry(i), tallies.get(i)));
    }
    List<PatternTemplate> merged = TemplateMerge.merge(templates, timeoutCheck);
    merged.sort(MAX_RECORDS_FIRST);
    return merged;
  }

  /** Returns the patterns, most frequent first, even if the budget is exhausted. */
  List<MessagePattern> patterns() {
    List<MessagePattern> patterns = new ArrayList<>();
    for (PatternTemplate template : merged(() -> {})) {
      TemplateCounts tally = template.tally();
      if (tally.last != null) {
        patterns.add(
            new MessagePattern(
                readable(template.text()),
                tally.count,
                Longs.asList(tally.bySeverity),
                Longs.asList(tally.byTime()),
                tally.firstUnixNanos,
                tally.last,
                new MessagePattern.Compared(tally.baselineCount, tally.lookedAt)));
      }
    }
    return patterns;
  }

  private static String readable(Bytes template) {
    StringBuilder text = new StringBuilder();
    byte[] bytes = template.unsafeArray();
    int from = 0;
    for (int at = 0; at <= bytes.length; at++) {
      if (at == bytes.length || bytes[at] == TextRuns.WILDCARD) {
        text.append(new String(bytes, from, at - from, UTF_8));
        text.append(at < bytes.length ? MessagePattern.WILDCARD : "");
        from = at + 1;
      }
    }
    return text.toString();
  }

  /** Encodes the table for another server. */
  public void writeTo(ByteOutput out) {
    out.varint(records);
    out.u8(hasForgotten ? 1 : 0);
    out.varint(tallies.size());
    for (int i = 0; i < tallies.size(); i++) {
      out.byteString(texts.data(), texts.start(i), texts.length(i));
      tallies.get(i).writeTo(out);
    }
  }

  /** Decodes the output of {@link #writeTo}. */
  public static TemplateTable readFrom(ByteInput in) {
    TemplateTable read = new TemplateTable();
    read.records = in.varint();
    read.hasForgotten = in.u8() != 0;
    for (int remaining = in.count(); remaining > 0; remaining--) {
      int length = in.size();
      if (read.texts.add(in.array(), in.skip(length), length) != read.tallies.size()) {
        throw new CorruptBytesException("a log template is listed twice");
      }
      read.tallies.add(TemplateCounts.readFrom(in));
    }
    return read;
  }
}
