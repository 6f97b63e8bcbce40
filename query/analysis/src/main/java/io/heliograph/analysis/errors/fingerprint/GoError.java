package io.heliograph.analysis.errors.fingerprint;

import java.util.List;
import java.util.regex.Pattern;

/**
 * Finds the root cause of a Go error. Wrapping replaces an error's type, and puts a segment such as
 * {@code load trades: } before its message, so only the end of the message identifies it.
 */
final class GoError {

  /** The type of {@code errors.New}. It stands for all types in a group's identity. */
  static final String PLAIN_TYPE = "*errors.errorString";

  /**
   * The SDK names a type {@code *package.Type}, or {@code import/path.Type} if it is no pointer.
   */
  private static final Pattern TYPE =
      Pattern.compile("\\*\\w++\\.|[\\w.-]++/|(?:context|main|net|syscall)\\.\\w++$");

  private static final Pattern GRPC_STATUS = Pattern.compile("rpc error: code = (\\w++) desc = ");
  private static final Pattern LEADING_GRPC_STATUS =
      Pattern.compile("^(?:" + GRPC_STATUS + "){1,9}");
  private static final String BEFORE_GRPC_MESSAGE = " desc = ";

  /**
   * The constant words of segments that many unrelated faults have, mostly from the standard
   * library.
   */
  private static final Pattern GENERAL =
      Pattern.compile(
          "(?i)(?:dial|read|write|listen|accept) (?:tcp|udp|unix)|lookup \\S++(?: on)?"
              + "|connection (?:refused|reset by peer|timed out)|broken pipe|bad connection|invalid connection"
              + "|no such (?:host|file or directory)|no route to host|network is unreachable|server misbehaving"
              + "|use of closed network connection|permission denied|operation not permitted|file exists"
              + "|no rows in result set|no documents in result|(?:record |key )?not found|already exists"
              + "|invalid (?:syntax|argument|input|request|character .*)|value out of range|unexpected end of input"
              + "|internal (?:server )?error|bad (?:request|gateway)|service unavailable|too many requests"
              + "|(?:\\w++ )?status(?: code)?(?: \\d.*)?|.*Client\\.Timeout.*");

  private GoError() {}

  static boolean isType(String type) {
    return TYPE.matcher(type).lookingAt();
  }

  /** The end of a message, which all wrappers of an error share. */
  static String lastSegment(String message) {
    int colon = message.lastIndexOf(": ");
    int grpc = message.lastIndexOf(BEFORE_GRPC_MESSAGE);
    return grpc > colon
        ? message.substring(grpc + BEFORE_GRPC_MESSAGE.length())
        : message.substring(colon + 1).stripLeading();
  }

  /**
   * The constant words from the last segment that has several and is not {@link #GENERAL}. Without
   * such a segment, or if the stored message lacks its end, those of the whole message.
   */
  static String cause(ParsedException error) {
    int cut = error.message().indexOf(Heading.ELLIPSIS);
    if (cut < 0 && !MessageMask.constantWords(error.message()).equals(error.words())) {
      return error.words();
    }
    String text = LEADING_GRPC_STATUS.matcher(error.message().substring(cut + 1)).replaceFirst("");
    List<String> segments = MessageMask.segments(GRPC_STATUS.matcher(text).replaceAll("$1: "));
    int first = segments.size() - 1;
    while (first > 0 && !isSpecific(MessageMask.constantWords(segments.get(first)))) {
      first--;
    }
    return cut >= 0 && first == 0
        ? error.words()
        : MessageMask.constantWords(String.join(": ", segments.subList(first, segments.size())));
  }

  private static boolean isSpecific(String words) {
    return words.contains(" ") && !GENERAL.matcher(words).matches();
  }
}
