package io.heliograph.receiver.redaction.words;

/** Finders of credentials that are recognized by their format. */
public final class CredentialFinders {

  private CredentialFinders() {}

  /** The token after the word Bearer (RFC 6750), unless it is an ordinary word itself. */
  public static final class BearerToken extends WordFinder {

    private static final int BYTES_MIN = 6;
    private static final int ORDINARY_WORD_BYTES_MAX = 15;

    @Override
    public boolean isTrigger(int character) {
      return character == ' ';
    }

    @Override
    public boolean next() {
      while (seek(' ')) {
        if (endsWith(position - 1, "bearer")) {
          int from = skip(position, c -> c == ' ');
          int to = endOfToken(from);
          if (to - from >= BYTES_MIN && !isOrdinaryWord(from, to)) {
            return found(from, to);
          }
        }
      }
      return false;
    }

    /** Some JSON encoders escape slashes and equals signs. */
    private int endOfToken(int from) {
      int end = from;
      while (true) {
        end = skip(end, c -> isBase64Url(c) || isOneOf(c, ".~+/=|:%"));
        int escaped = afterBackslashes(end);
        if (escaped == end || !(at(escaped) == '/' || has(escaped, "u003d"))) {
          return end;
        }
        end = escaped;
      }
    }

    private boolean isOrdinaryWord(int from, int to) {
      int end = text[to - 1] == '.' || text[to - 1] == ':' ? to - 1 : to;
      return end - from <= ORDINARY_WORD_BYTES_MAX
          && !isDigit(text[from])
          && skip(from + 1, TextView::isLowerCase) == end;
    }
  }

  /** A JSON Web Token (RFC 7519), signed or encrypted: the base64 of its header begins with eyJ. */
  public static final class JsonWebToken extends WordFinder {

    private static final int HEADER_BYTES_MIN = 10;
    private static final int PARTS_MAX = 5;

    @Override
    public boolean isTrigger(int character) {
      return character == 'J';
    }

    @Override
    public boolean next() {
      while (seek('J')) {
        int from = position - 3;
        if (has(from, "eyJ")) {
          position = skip(position, TextView::isBase64Url);
          int to = endOfParts(position);
          if (position - from >= HEADER_BYTES_MIN && to > position && !continuesWord(from)) {
            return found(from, to);
          }
        }
      }
      return false;
    }

    /** The end of the last non-empty part. A truncated token has fewer parts. */
    private int endOfParts(int headerEnd) {
      int end = headerEnd;
      int index = headerEnd;
      for (int part = 1; part < PARTS_MAX && at(index) == '.'; part++) {
        int next = skip(index + 1, TextView::isBase64Url);
        end = next > index + 1 ? next : end;
        index = next;
      }
      return end;
    }
  }

  /** The password in {@code scheme://user:password@host} (RFC 3986). */
  public static final class UrlPassword extends WordFinder {

    @Override
    public boolean isTrigger(int character) {
      return character == '@';
    }

    @Override
    public boolean next() {
      while (seek(':')) {
        int slash = afterBackslashes(position);
        if (at(slash) == '/' && at(afterBackslashes(slash + 1)) == '/') {
          int colon = afterBackslashes(slash + 1) + 1;
          int authorityEnd = skip(colon, c -> c > ' ' && c != '/' && c != '"');
          while (colon < authorityEnd && text[colon] != ':') {
            colon++;
          }
          int sign = authorityEnd - 1;
          while (sign > colon && text[sign] != '@') {
            sign--;
          }
          if (sign > colon + 1 && !isPortBeforeQuery(colon + 1, sign)) {
            return found(colon + 1, sign);
          }
        }
      }
      return false;
    }

    /** {@code http://host:80?to=ann@example.org} has no password. */
    private boolean isPortBeforeQuery(int from, int to) {
      int end = skip(from, TextView::isDigit);
      return end > from && at(end) == '?' && skip(end, c -> c != '=' && c != '@') < to;
    }
  }

  /**
   * A private key in PEM format (RFC 7468) or in OpenPGP's armor, up to its last line if it has
   * one.
   */
  public static final class PrivateKey extends WordFinder {

    private static final String BEGIN = "-----BEGIN ";
    private static final String END = "-----END ";
    private static final int LINE_BYTES_MIN = 60;

    private boolean mayHaveEnd;

    @Override
    public void reset(byte[] array, int from, int to) {
      super.reset(array, from, to);
      mayHaveEnd = true;
    }

    @Override
    public boolean isTrigger(int character) {
      return character == 'V';
    }

    @Override
    public boolean next() {
      while (seek('-')) {
        int from = position - 1;
        if (has(from, BEGIN)) {
          int labelEnd = endOfLabel(from + BEGIN.length());
          if (endsWith(labelEnd, "private key") || endsWith(labelEnd, "private key block")) {
            return found(from, endOfKey());
          }
        }
      }
      return false;
    }

    /** The end of the key. A truncated key ends with its enclosing string. */
    private int endOfKey() {
      int from = position;
      while (mayHaveEnd && seek('-')) {
        if (has(position - 1, END)) {
          return skip(endOfLabel(position - 1 + END.length()), c -> c == '-');
        }
      }
      mayHaveEnd = false;
      position = skip(from, c -> c != '"');
      // The lines of the key may be the items of a list.
      while (continuesInNextString(position)) {
        position = skip(skip(position + 1, c -> c != '"') + 1, c -> c != '"');
      }
      return position - backslashesBefore(position);
    }

    private boolean continuesInNextString(int quote) {
      int opening = afterBackslashes(skip(quote + 2, TextView::isBlank));
      return at(quote + 1) == ','
          && at(opening) == '"'
          && skip(opening + 1, c -> isAlphanumeric(c) || isOneOf(c, "+/"))
              > opening + LINE_BYTES_MIN;
    }

    private int endOfLabel(int from) {
      return skip(from, c -> c == ' ' || isAlphanumeric(c));
    }
  }

  /** A token of this server, {@code hg_ID_SECRET}; not a long name in lower case. */
  public static final class HeliographToken extends WordFinder {

    private static final int BYTES_MIN = 27;

    @Override
    public boolean isTrigger(int character) {
      return character == '_';
    }

    @Override
    public boolean next() {
      while (seek('_')) {
        int from = position - 3;
        if (has(from, "hg_") && !continuesWord(from)) {
          int nameEnd = skip(position, c -> isLowerCase(c) || c == '_');
          position = skip(nameEnd, TextView::isBase64Url);
          if (position - from >= BYTES_MIN && position > nameEnd) {
            return found(from, position);
          }
        }
      }
      return false;
    }
  }
}
