package io.heliograph.bench.growth;

import io.heliograph.bench.data.Requests;
import io.heliograph.bench.query.Samples;
import io.heliograph.wire.AnyValueType;
import io.heliograph.wire.log.LogRecordView;
import io.heliograph.wire.log.LogVisitor;
import io.heliograph.wire.log.LogWalker;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Statistics of log record bodies, from a sample of the requests. Confined to one thread. */
final class BodyTexts implements LogVisitor {

  private static final int REQUESTS = 200;

  /** Matches words, but not identifiers or numbers. */
  private static final Pattern WORD = Pattern.compile("\\b[a-z]{4,}\\b");

  private final Map<String, Integer> recordsByWord = new HashMap<>();
  private long records;
  private long bytes;

  private BodyTexts() {}

  static BodyTexts of(Requests requests) {
    BodyTexts texts = new BodyTexts();
    for (int index : Samples.spread(requests, REQUESTS)) {
      byte[] request = requests.request(index);
      new LogWalker().walk(request, 0, request.length, texts);
    }
    return texts;
  }

  @Override
  public void logRecord(LogRecordView logRecord) {
    records++;
    if (logRecord.body().type() == AnyValueType.STRING) {
      bytes += logRecord.body().content().length();
      String text = logRecord.body().content().utf8().toLowerCase(Locale.ROOT);
      WORD.matcher(text)
          .results()
          .map(MatchResult::group)
          .distinct()
          .forEach(word -> recordsByWord.merge(word, 1, Integer::sum));
    }
  }

  /** Returns the mean body size. Bodies that are not strings count as empty. */
  double bytesOfRecord() {
    return (double) bytes / records;
  }

  /** Returns the words whose record frequency is closest to {@code share}. */
  List<String> words(double share, int count) {
    return recordsByWord.entrySet().stream()
        .sorted(
            Comparator.comparingDouble(
                word -> Math.abs(Math.log(word.getValue() / share / records))))
        .limit(count)
        .map(Map.Entry::getKey)
        .toList();
  }
}
