package io.heliograph.query.admin;

import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import java.io.IOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Formats requests as readable JSON that users can send again. Confined to one thread. */
final class RequestText implements Appendable {

  private static final int LENGTH_MAX = 4 << 10;

  /** Marks truncated output. */
  private static final String ELLIPSIS = "…";

  /** Also matches any other escape, so text after an escaped backslash is not unescaped. */
  private static final Pattern ESCAPE = Pattern.compile("\\\\(?:u(00(?:26|27|3[cde]))|.)");

  private final StringBuilder text = new StringBuilder();

  private RequestText() {}

  /** Aborts printing at the length limit. */
  static final class FullException extends IOException {
    private static final long serialVersionUID = 1L;
  }

  /** Returns a request as JSON, truncated if it is too long. */
  static String of(Message request) {
    RequestText output = new RequestText();
    try {
      JsonFormat.printer().omittingInsignificantWhitespace().appendTo(request, output);
    } catch (FullException e) {
      output.text.setLength(LENGTH_MAX);
      output.text.append(ELLIPSIS);
    } catch (IOException e) {
      return ELLIPSIS;
    }
    return readable(output.text);
  }

  /** Unescapes the HTML special characters that protobuf's JSON printer escapes. */
  private static String readable(CharSequence json) {
    return ESCAPE
        .matcher(json)
        .replaceAll(escape ->
            escape.group(1) == null
                ? Matcher.quoteReplacement(escape.group())
                : Matcher.quoteReplacement(
                    Character.toString(Integer.parseInt(escape.group(1), 16))));
  }

  @Override
  public Appendable append(CharSequence part) throws FullException {
    return append(part, 0, part.length());
  }

  @Override
  public Appendable append(char letter) throws FullException {
    return append(String.valueOf(letter));
  }

  @Override
  public Appendable append(CharSequence part, int start, int end) throws FullException {
    text.append(part, start, Math.min(end, start + LENGTH_MAX + 1));
    if (text.length() > LENGTH_MAX) {
      throw new FullException();
    }
    return this;
  }
}
