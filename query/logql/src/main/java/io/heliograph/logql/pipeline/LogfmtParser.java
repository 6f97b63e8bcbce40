package io.heliograph.logql.pipeline;

import io.heliograph.base.encoding.Bytes;
import io.heliograph.base.text.LogfmtCursor;
import io.heliograph.logql.pipeline.TextValue.Decoding;
import io.heliograph.logql.syntax.Stage;
import io.heliograph.regex.ByteSearch;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Extracts labels from pairs such as {@code status=200 path="/a b"}. A malformed pair is skipped up
 * to the next space. In strict mode it stops parsing with an error. Confined to one thread.
 */
final class LogfmtParser implements Action {

  /** With more keys, parsing a line costs less than searching it for each. */
  private static final int SEARCHED_KEYS_MAX = 4;

  private record NamedKey(Bytes key, String label, boolean mayBeRenamed) {}

  private final boolean isStrict;
  private final boolean keepsEmpty;

  /** The keys that the stage names; if there are none, every key becomes a label. */
  private final List<NamedKey> namedKeys;

  /** A line without any of these has no wanted key and is not parsed; null to parse all lines. */
  private final @Nullable List<ByteSearch> keyParts;

  private final LabelNames names = new LabelNames();
  private final LogfmtCursor cursor = new LogfmtCursor();

  /**
   * @param wanted labels that the query needs; all if empty
   */
  LogfmtParser(Stage.Logfmt logfmt, Optional<Set<String>> wanted) {
    this.isStrict = logfmt.isStrict();
    this.keepsEmpty = logfmt.keepsEmpty();
    this.namedKeys =
        logfmt.extractions().stream()
            .map(named ->
                new NamedKey(
                    Bytes.utf8(named.expression()), named.label(), named.mayBeRenamedKey()))
            .toList();
    this.keyParts =
        keyParts(logfmt, wanted)
            .map(all -> all.stream().map(part -> ByteSearch.of(part, false)).toList())
            .orElse(null);
  }

  /**
   * Strings of which a line must contain one for the stage to have an effect; empty if every line
   * has to be parsed.
   */
  static Optional<List<String>> keyParts(Stage.Logfmt logfmt, Optional<Set<String>> wanted) {
    Optional<List<String>> parts =
        logfmt.extractions().isEmpty()
            ? wanted.map(labels ->
                labels.stream()
                    .filter(label -> !Stage.isErrorLabel(label))
                    .map(LabelNames::requiredInKey)
                    .toList())
            : Optional.of(logfmt.extractions().stream().map(LogfmtParser::keyPart).toList());
    return parts.filter(
        all -> !logfmt.isStrict() && all.size() <= SEARCHED_KEYS_MAX && !all.contains(""));
  }

  private static String keyPart(Stage.Extraction named) {
    return named.mayBeRenamedKey() ? LabelNames.requiredInKey(named.label()) : named.expression();
  }

  @Override
  public boolean apply(CurrentLine line) {
    if (keyParts != null && !containsAny(line, keyParts)) {
      return true;
    }
    cursor.begin(line.text(), line.from(), line.to());
    while (cursor.nextWord()) {
      if (!cursor.pair()) {
        if (isStrict) {
          line.labels.fail("LogfmtParserErr", "malformed pair");
          break;
        }
      } else if (cursor.stop() > cursor.start() || (keepsEmpty && namedKeys.isEmpty())) {
        add(line.labels, line.text());
      }
    }
    return true;
  }

  private static boolean containsAny(CurrentLine line, List<ByteSearch> parts) {
    for (int i = 0; i < parts.size(); i++) {
      if (parts.get(i).find(line.text(), line.from(), line.to()) >= 0) {
        return true;
      }
    }
    return false;
  }

  private boolean isRenamedTo(String label, byte[] text) {
    // A name has at most one character more than its key has bytes.
    if (label.length() > cursor.keyStop() - cursor.keyStart() + 1) {
      return false;
    }
    int length = names.append(0, text, cursor.keyStart(), cursor.keyStop());
    return length == label.length() && names.text(length).equals(label);
  }

  private void add(LineLabels labels, byte[] text) {
    Decoding decoding = Decoding.of(cursor.isQuoted());
    if (namedKeys.isEmpty()) {
      String name = names.text(names.append(0, text, cursor.keyStart(), cursor.keyStop()));
      labels.extract(name, text, cursor.start(), cursor.stop(), decoding);
    }
    for (int i = 0; i < namedKeys.size(); i++) {
      NamedKey named = namedKeys.get(i);
      if (named.key.contentEquals(text, cursor.keyStart(), cursor.keyStop() - cursor.keyStart())
          || (named.mayBeRenamed && isRenamedTo(named.label, text))) {
        labels.extract(this, named.label, text, cursor.start(), cursor.stop(), decoding);
      }
    }
  }
}
