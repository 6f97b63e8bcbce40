package io.heliograph.alerting.template;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The text functions of templates. */
final class Texts {

  private static final Pattern HOST_AND_PORT =
      Pattern.compile("(?:\\[([^\\[\\]]*)]|([^:\\[\\]]*)):([^:]*)");

  private static final Pattern IP =
      Pattern.compile("\\d{1,3}(?:\\.\\d{1,3}){3}|[0-9a-fA-F.]*+:[0-9a-fA-F.]*+:[0-9a-fA-F:.]*+");

  /** Up to the first letter of a word; an apostrophe or a point in a word doesn't end it. */
  private static final Pattern WORD =
      Pattern.compile(
          "(?<![\\p{N}_])([\\p{N}_]*+)(\\p{L})"
              + "([\\p{L}\\p{M}\\p{N}_]*(?:['\u2019.:][\\p{L}\\p{M}\\p{N}_]++)*+)");

  private Texts() {}

  /** Every word with a capital first letter. */
  static String title(String text) {
    return WORD.matcher(text)
        .replaceAll(word -> {
          int first = Character.toTitleCase(word.group(2).codePointAt(0));
          return word.group(1) + Character.toString(first) + word.group(3);
        });
  }

  /** The host of {@code host:port}; anything else stays. */
  static String withoutPort(String address) {
    Matcher parts = HOST_AND_PORT.matcher(address);
    return parts.matches() ? host(parts) : address;
  }

  private static String host(Matcher parts) {
    return parts.group(1) == null ? parts.group(2) : parts.group(1);
  }

  /** The first part of a host's name, with the port if there is one; IP addresses stay. */
  static String withoutDomain(String address) {
    Matcher parts = HOST_AND_PORT.matcher(address);
    boolean hasPort = parts.matches();
    String host = hasPort ? host(parts) : address;
    if (IP.matcher(host).matches()) {
      return address;
    }
    String first = host.split("\\.", 2)[0];
    return hasPort && !parts.group(3).isEmpty() ? first + ":" + parts.group(3) : first;
  }
}
