package io.heliograph.logindex.pattern;

/** The passes of {@link TemplateMerge}, in order. Each has its own definition of a word. */
enum MergePass {

  /** A word is a run of letters and digits. Finds variables such as the name in /users/ann/cart. */
  WORDS(1) {
    @Override
    int wordEnd(byte[] text, int from) {
      return TextRuns.wordEnd(text, from, text.length);
    }
  },

  /**
   * A word includes its inner punctuation. Finds variables whose structure differs, such as paths,
   * URLs and host names. One such word can be most of a message, so more words must be constant.
   */
  COMPOUNDS(2) {
    @Override
    int wordEnd(byte[] text, int from) {
      boolean isInUrlQuery = false;
      int at = from;
      while (at < text.length && !isDelimiter(text[at]) && (text[at] != '=' || isInUrlQuery)) {
        isInUrlQuery |= text[at++] == '?';
      }
      return at;
    }
  };

  /** The constant words that templates must share for each word in which they differ. */
  final int constantsPerVariable;

  MergePass(int constantsPerVariable) {
    this.constantsPerVariable = constantsPerVariable;
  }

  /** Returns the end of the word at {@code from}, or {@code from} if no word starts there. */
  abstract int wordEnd(byte[] text, int from);

  private static boolean isDelimiter(byte character) {
    return switch (character) {
      case ' ',
          '\t',
          '\n',
          '\r',
          '"',
          '\'',
          ',',
          ';',
          '|',
          '(',
          ')',
          '[',
          ']',
          '{',
          '}',
          '<',
          '>' ->
          true;
      default -> false;
    };
  }
}
