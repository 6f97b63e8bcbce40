package io.heliograph.receiver.redaction.words;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The kinds of names under which credentials are sent, as attribute keys or in text. A name is
 * recognized by its end, in any letter case and with or without {@code _}, {@code -} or {@code .}
 * between its words: {@code X-Api-Key} is an {@code apikey}.
 */
public enum CredentialName {
  /** Always a credential. */
  SPECIFIC(
      "password",
      "passwd",
      "passphrase",
      "apikey",
      "accesstoken",
      "refreshtoken",
      "authtoken",
      "sessiontoken",
      "securitytoken",
      "clientsecret",
      "secretkey",
      "secretaccesskey",
      "privatekey"),
  /** A header whose value is a scheme and its credentials. */
  AUTHORIZATION("authorization"),
  /** A header whose value is a list. */
  COOKIE("cookie"),
  /** Measurements of language models, which end like a {@link #GENERIC} name. */
  MEASUREMENT("firsttoken", "lasttoken", "pertoken", "peroutputtoken", "perinputtoken"),
  /** Usually a credential, but also an ordinary word. */
  GENERIC("token", "secret"),
  /** A credential in a query string or a connection string; not as an attribute key. */
  PARAMETER("pwd", "signature", "sig");

  private record Entry(String end, CredentialName kind) {}

  private static final int INDEX_DIGITS_MAX = 3;

  private static final Entry[][] BY_LAST_LETTER = new Entry['z' - 'a' + 1][];

  static {
    for (char letter = 'a'; letter <= 'z'; letter++) {
      List<Entry> entries = new ArrayList<>();
      for (CredentialName kind : values()) {
        for (String end : kind.ends.split(" ", -1)) {
          if (end.charAt(end.length() - 1) == letter) {
            entries.add(new Entry(end, kind));
          }
        }
      }
      BY_LAST_LETTER[letter - 'a'] = entries.toArray(Entry[]::new);
    }
  }

  private final String ends;

  CredentialName(String... ends) {
    this.ends = String.join(" ", ends);
  }

  /** The kind of the name that ends at {@code end}; null if it is not a credential name. */
  public static @Nullable CredentialName endingAt(byte[] text, int from, int end) {
    int to = beforeIndex(text, from, end);
    if (to <= from || !TextView.isLetter(text[to - 1])) {
      return null;
    }
    for (Entry entry : BY_LAST_LETTER[(text[to - 1] | 0x20) - 'a']) {
      int start = startOf(entry.end, text, from, to);
      if (start >= 0 && entry.kind != MEASUREMENT) {
        return entry.kind;
      }
      // A developer token does not end with the words "per token".
      if (start >= 0
          && (start == from || !TextView.isLetter(text[start - 1]) || text[start] < 'a')) {
        return null;
      }
    }
    return null;
  }

  /** A flattened list has keys such as {@code cookie.0} and {@code token[1]}. */
  private static int beforeIndex(byte[] text, int from, int end) {
    int to = end > from && text[end - 1] == ']' ? end - 1 : end;
    int digits = to;
    while (digits > from && to - digits < INDEX_DIGITS_MAX && TextView.isDigit(text[digits - 1])) {
      digits--;
    }
    return digits < to && digits > from && TextView.isOneOf(text[digits - 1], "._[")
        ? digits - 1
        : to;
  }

  /** The start of a name that ends at {@code to}; -1 if the text does not end with it. */
  private static int startOf(String name, byte[] text, int from, int to) {
    int index = to;
    for (int i = name.length() - 1; i >= 0; i--) {
      index--;
      if (index >= from && (text[index] == '_' || text[index] == '-' || text[index] == '.')) {
        index--;
      }
      if (index < from || (text[index] | 0x20) != name.charAt(i)) {
        return -1;
      }
    }
    return index;
  }
}
