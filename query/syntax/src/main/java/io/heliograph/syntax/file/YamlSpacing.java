package io.heliograph.syntax.file;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Replaces tabs and no-break spaces where YAML needs plain spaces: in indentation, after a key or a
 * list marker, before a comment and at the end of a line. Lines keep their numbers. Thread-safe.
 */
final class YamlSpacing {

  private static final String INVISIBLE = "[" + TextFiles.INVISIBLE + "]";
  private static final String BLANK = "[ \t" + TextFiles.INVISIBLE + "]";

  /** Indentation, list markers and the key of a line. */
  private static final Pattern LINE_START =
      Pattern.compile(
          "(?m)^(~*+)((?:-~++){0,8}(?:[\\w.'\"*/<-]++~*+:(?:~++|$))?)".replace("~", BLANK));

  private static final Pattern LINE_END =
      Pattern.compile("(?m)(?<!~)~++(?=#|$)".replace("~", BLANK));
  private static final Pattern SPACE_INDENTATION = Pattern.compile("(?m)^ ++[^\\s#]");
  private static final Pattern MISREAD = Pattern.compile("^~|~$|[:-]~|~#".replace("~", INVISIBLE));
  private static final Pattern ZERO_WIDTH = Pattern.compile("[\u200B\u2060\uFEFF]");
  private static final Pattern ANY_BLANK = Pattern.compile(BLANK);

  private YamlSpacing() {}

  /** Whether an unquoted scalar has a no-break space that was probably meant as a separator. */
  static boolean isMisread(String scalar) {
    return MISREAD.matcher(scalar).find();
  }

  /**
   * Indentation that mixes tabs and spaces is left unchanged: its meaning depends on the editor.
   */
  static String repair(String text) {
    String ends = LINE_END.matcher(text).replaceAll(blanks -> spaces(blanks.group()));
    String tab = SPACE_INDENTATION.matcher(ends).find() ? "\t" : "  ";
    return LINE_START
        .matcher(ends)
        .replaceAll(line ->
            Matcher.quoteReplacement(indentation(line.group(1), tab) + spaces(line.group(2))));
  }

  private static String indentation(String blanks, String tab) {
    return ZERO_WIDTH.matcher(blanks).replaceAll("").replaceAll(INVISIBLE, " ").replace("\t", tab);
  }

  private static String spaces(String text) {
    return ANY_BLANK.matcher(text).replaceAll(" ");
  }
}
