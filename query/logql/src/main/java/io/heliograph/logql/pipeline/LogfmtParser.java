package io.heliograph.logql.pipeline;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.logql.syntax.Stage;
import io.heliograph.storage.filter.EscapedText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Makes labels of pairs such as {@code status=200 path="/a b"}. Text that is no pair is skipped up
 * to the next space, or ends the line if parsing is strict. Confined to one thread.
 */
final class LogfmtParser implements Action {

  private final boolean isStrict;
  private final boolean keepsEmpty;

  /** The labels that are made of a key; everything becomes one if empty. */
  private final Map<String, List<String>> wanted = new HashMap<>();

  private final LabelNames names = new LabelNames();
  private byte[] text = new byte[0];
  private int at;
  private int end;

  LogfmtParser(Stage.Logfmt logfmt) {
    this.isStrict = logfmt.isStrict();
    this.keepsEmpty = logfmt.keepsEmpty() || !logfmt.extractions().isEmpty();
    logfmt
        .extractions()
        .forEach(extraction ->
            wanted
                .computeIfAbsent(extraction.expression(), key -> new ArrayList<>())
                .add(extraction.label()));
  }

  @Override
  public boolean apply(CurrentLine line) {
    text = line.text();
    at = line.from();
    end = line.to();
    while (skipSpace()) {
      if (!pair(line.labels)) {
        if (isStrict) {
          line.labels.fail("LogfmtParserErr", "malformed pair");
          return true;
        }
        skipWord();
      }
    }
    return true;
  }

  private boolean isSpaceAt(int place) {
    return text[place] >= 0 && text[place] <= ' ';
  }

  /** Goes to the next pair; false at the end. */
  private boolean skipSpace() {
    while (at < end && isSpaceAt(at)) {
      at++;
    }
    return at < end;
  }

  private void skipWord() {
    while (at < end && !isSpaceAt(at)) {
      at++;
    }
  }

  /** Goes to the next space, equals sign or quotation mark. */
  private void skipPlain() {
    while (at < end && !isSpaceAt(at) && text[at] != '=' && text[at] != '"') {
      at++;
    }
  }

  private boolean isAtEndOfWord() {
    return at == end || isSpaceAt(at);
  }

  /** Reads a key and its value; false if they are malformed. */
  private boolean pair(LineLabels labels) {
    int keyStart = at;
    skipPlain();
    int keyEnd = at;
    boolean hasValue = at < end && text[at] == '=';
    if (keyEnd == keyStart || (!hasValue && !isAtEndOfWord())) {
      return false;
    }
    at += hasValue ? 1 : 0;
    int valueStart = at;
    boolean isQuoted = hasValue && at < end && text[at] == '"';
    if (isQuoted) {
      valueStart++;
      int close = EscapedText.closingQuote(text, valueStart, end);
      at = close < 0 ? end : close + 1;
      if (close < 0) {
        return false;
      }
    } else {
      skipPlain();
    }
    if (!isAtEndOfWord()) {
      return false;
    }
    int valueEnd = isQuoted ? at - 1 : at;
    if (valueEnd > valueStart || keepsEmpty) {
      add(labels, keyStart, keyEnd, new TextValue(text, valueStart, valueEnd, isQuoted));
    }
    return true;
  }

  private void add(LineLabels labels, int keyStart, int keyEnd, TextValue value) {
    if (wanted.isEmpty()) {
      labels.extract(names.text(names.append(0, text, keyStart, keyEnd)), value);
      return;
    }
    String key = new String(text, keyStart, keyEnd - keyStart, UTF_8);
    for (String label : wanted.getOrDefault(key, List.of())) {
      labels.extract(label, value);
    }
  }
}
