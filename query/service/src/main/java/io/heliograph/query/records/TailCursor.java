package io.heliograph.query.records;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.Splitter;
import io.heliograph.base.log.LogEnds;
import io.heliograph.logindex.LogTail;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The position of a live tail in each shard. Confined to one thread.
 *
 * <p>The text joins {@code SHARD~CURSOR} for all shards with dots. Shard 0 has no prefix, so
 * without other shards the text is its index's cursor. A shard that is not listed was added later,
 * and all its records are new. A shard with an empty cursor has not responded yet.
 */
final class TailCursor {

  private static final Pattern PART = Pattern.compile("(?:(\\d{1,4})~)?([\\w-]*)");

  private final SortedMap<Integer, String> byShard = new TreeMap<>();

  /**
   * Parses the output of {@link #toString}.
   *
   * @throws IllegalArgumentException if {@code text} is not a tail cursor
   */
  static TailCursor parse(String text) {
    TailCursor cursor = new TailCursor();
    for (String part : Splitter.on('.').split(text)) {
      Matcher matcher = PART.matcher(part);
      checkArgument(
          !part.isEmpty() && matcher.matches(),
          "invalid cursor; use a cursor from a previous response");
      int shard = matcher.group(1) == null ? 0 : Integer.parseInt(matcher.group(1));
      cursor.put(shard, matcher.group(2));
      var _ = cursor.framesOf(shard);
    }
    return cursor;
  }

  /** The cursor of a shard's index; empty if the position is unknown. */
  String of(int shard) {
    return byShard.getOrDefault(shard, LogTail.BEGINNING);
  }

  /** The log position that a shard's index must reach before its tail can resume. */
  LogEnds framesOf(int shard) {
    return of(shard).isEmpty() ? LogEnds.NONE : LogTail.framesBefore(of(shard));
  }

  void put(int shard, String cursor) {
    byShard.put(shard, cursor);
  }

  /** The opaque, URL-safe form for clients. */
  @Override
  public String toString() {
    return byShard.entrySet().stream()
        .map(part ->
            part.getKey() == 0 && !part.getValue().isEmpty()
                ? part.getValue()
                : part.getKey() + "~" + part.getValue())
        .collect(Collectors.joining("."));
  }
}
