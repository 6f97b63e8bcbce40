package io.heliograph.regex;

import static java.util.Map.entry;

import java.lang.Character.UnicodeScript;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The sets of code points that have a name in RE2's syntax. */
final class NamedClasses {

  /** The Perl classes by letter: {@code \d}, {@code \s}, {@code \w}. */
  private static final Map<Character, CodePoints> PERL =
      Map.of('d', of("09"), 's', of("\t\n\f\r  "), 'w', of("09AZ__az"));

  /** The POSIX classes, as in {@code [[:alpha:]]}. */
  private static final Map<String, CodePoints> POSIX =
      Map.ofEntries(
          entry("alnum", of("09AZaz")),
          entry("alpha", of("AZaz")),
          entry("ascii", of("\0\u007f")),
          entry("blank", of("\t\t  ")),
          entry("cntrl", of("\0\u001f\u007f\u007f")),
          entry("digit", of("09")),
          entry("graph", of("!~")),
          entry("lower", of("az")),
          entry("print", of(" ~")),
          entry("punct", of("!/:@[`{~")),
          entry("space", of("\t\r  ")),
          entry("upper", of("AZ")),
          entry("word", of("09AZ__az")),
          entry("xdigit", of("09AFaf")));

  /** Unicode's general categories in the order of their numbers in {@link Character#getType}. */
  private static final String[] CATEGORIES = {
    "", "Lu", "Ll", "Lt", "Lm", "Lo", "Mn", "Me", "Mc", "Nd", "Nl", "No", "Zs", "Zl", "Zp", "Cc",
    "Cf", "", "Co", "Cs", "Pd", "Ps", "Pe", "Pc", "Po", "Sm", "Sc", "Sk", "So", "Pi", "Pf"
  };

  private NamedClasses() {}

  private static CodePoints of(String bounds) {
    CodePoints.Builder points = new CodePoints.Builder();
    for (int i = 0; i < bounds.length(); i += 2) {
      points.add(bounds.charAt(i), bounds.charAt(i + 1));
    }
    return points.build();
  }

  static @Nullable CodePoints perl(int letter) {
    return letter < 0x80 ? PERL.get((char) letter) : null;
  }

  static @Nullable CodePoints posix(String name) {
    return POSIX.get(name);
  }

  /** A general category, such as {@code L} or {@code Lu}, or a script, such as {@code Greek}. */
  static @Nullable CodePoints unicode(String name) {
    if (name.equals("Any")) {
      return CodePoints.ALL;
    }
    CodePoints category = Categories.BY_NAME.get(name);
    if (category != null) {
      return category;
    }
    try {
      return Scripts.BY_SCRIPT.get(UnicodeScript.forName(name));
    } catch (IllegalArgumentException e) {
      return null;
    }
  }

  /** Initialized on the first use of a category. */
  private static final class Categories {

    static final Map<String, CodePoints> BY_NAME = new HashMap<>();

    static {
      CodePoints.Builder[] byType = new CodePoints.Builder[CATEGORIES.length];
      Arrays.setAll(byType, type -> new CodePoints.Builder());
      int first = 0;
      for (int next = 1; next <= Character.MAX_CODE_POINT + 1; next++) {
        int type = Character.getType(first);
        if (next > Character.MAX_CODE_POINT || Character.getType(next) != type) {
          byType[type].add(first, next - 1);
          first = next;
        }
      }
      Map<String, CodePoints.Builder> groups = new HashMap<>();
      for (int type = 0; type < CATEGORIES.length; type++) {
        String name = CATEGORIES[type];
        if (!name.isEmpty()) {
          CodePoints points = byType[type].build();
          BY_NAME.put(name, points);
          groups
              .computeIfAbsent(name.substring(0, 1), missing -> new CodePoints.Builder())
              .add(points);
        }
      }
      groups.forEach((name, points) -> BY_NAME.put(name, points.build()));
    }
  }

  /** Initialized on the first use of a script. */
  private static final class Scripts {

    static final Map<UnicodeScript, CodePoints> BY_SCRIPT = new EnumMap<>(UnicodeScript.class);

    static {
      Map<UnicodeScript, CodePoints.Builder> builders = new EnumMap<>(UnicodeScript.class);
      int first = 0;
      UnicodeScript script = UnicodeScript.of(first);
      for (int next = 1; next <= Character.MAX_CODE_POINT + 1; next++) {
        UnicodeScript nextScript = next > Character.MAX_CODE_POINT ? null : UnicodeScript.of(next);
        if (nextScript != script) {
          builders
              .computeIfAbsent(script, missing -> new CodePoints.Builder())
              .add(first, next - 1);
          first = next;
          script = nextScript == null ? script : nextScript;
        }
      }
      builders.forEach((of, points) -> BY_SCRIPT.put(of, points.build()));
    }
  }
}
