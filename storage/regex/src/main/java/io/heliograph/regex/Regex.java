package io.heliograph.regex;

import static com.google.common.base.Preconditions.checkArgument;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A regular expression in RE2's syntax, for UTF-8 text. It matches a text as a whole; to be found
 * anywhere in one, it is put between two <code>(?s:.*)</code>, which cost nothing.
 *
 * <p>Bytes that are not UTF-8 are read like {@link String} reads them: as replacement characters.
 * Unicode's classes and cases are the JDK's. Immutable.
 */
public final class Regex {

  /** Longest expression, in UTF-16 code units: it bounds what parsing one can cost. */
  public static final int LENGTH_MAX = 1_000;

  /** A text of this many bytes is taken to be rare. */
  private static final int RARE_BYTES = 4;

  /** Orders alternatives: rare texts are best, then few searches, then long texts. */
  private static final Comparator<List<Requirement.Text>> MORE_SELECTIVE =
      Comparator.<List<Requirement.Text>>comparingInt(
              texts -> Math.min(RARE_BYTES, shortestBytes(texts)))
          .thenComparingInt(texts -> -texts.size())
          .thenComparingInt(Regex::shortestBytes);

  private final Node expression;
  private final Program program;
  private final MatchBegins begins;
  private final Requirement requirement;
  private final boolean isContainment;

  private Regex(
      Node expression,
      Program program,
      MatchBegins begins,
      Requirement requirement,
      boolean isContainment) {
    this.expression = expression;
    this.program = program;
    this.begins = begins;
    this.requirement = requirement;
    this.isContainment = isContainment;
  }

  /**
   * Compiles an expression. A dot is any character but a line feed.
   *
   * @throws IllegalArgumentException if it is malformed or too large
   */
  public static Regex compile(String pattern) {
    return compile(pattern, Flags.NONE);
  }

  /**
   * Compiles an expression of a filter or a query, in which a dot is any character: texts may have
   * several lines. {@code (?-s)} makes it leave out line feeds.
   *
   * @throws IllegalArgumentException if it is malformed or too large
   */
  public static Regex compileWithAnyDot(String pattern) {
    return compile(pattern, Flags.NONE.with('s', true));
  }

  private static Regex compile(String pattern, Flags flags) {
    List<Node> parts = Node.partsOf(parse(pattern, flags));
    int end = parts.size();
    while (end > 0 && parts.get(end - 1).equals(Node.ANYTHING)) {
      end--;
    }
    boolean endsAnywhere = end < parts.size();
    boolean beginsAnywhere = end > 0 && parts.getFirst().equals(Node.ANYTHING);
    Program program = Compiler.compile(new Node.Sequence(parts.subList(0, end)), endsAnywhere);
    Node expression = new Node.Sequence(parts);
    Requirement requirement = RequirementFinder.find(expression);
    return new Regex(
        expression,
        program,
        beginsAnywhere ? MatchBegins.behindFirstLoop(program) : MatchBegins.UNKNOWN,
        requirement,
        endsAnywhere && isText(parts.subList(0, end), requirement));
  }

  private static Node parse(String pattern, Flags flags) {
    checkArgument(
        pattern.length() <= LENGTH_MAX,
        "regular expression: %s characters (expected: <= %s)",
        pattern.length(),
        LENGTH_MAX);
    return Parser.parse(pattern, flags);
  }

  /** Whether the parts are the required text behind whatever may be before it. */
  private static boolean isText(List<Node> parts, Requirement requirement) {
    return requirement instanceof Requirement.Text text
        && parts.getFirst().equals(Node.ANYTHING)
        && parts.subList(1, parts.size()).stream().allMatch(Node.OneOf.class::isInstance)
        && text.text().codePoints().count() == parts.size() - 1;
  }

  /** Memory of the compiled expression. */
  public long sizeBytes() {
    return program.sizeBytes();
  }

  /** The strings that every matching text contains. */
  public Requirement requirement() {
    return requirement;
  }

  /** A text that occurs in every text that matches; the longest that is known. */
  public Optional<Requirement.Text> requiredText() {
    return longestText(requirement);
  }

  private static Optional<Requirement.Text> longestText(Requirement requirement) {
    return switch (requirement) {
      case Requirement.Text text -> Optional.of(text);
      case Requirement.Any any -> Optional.empty();
      case Requirement.All all ->
          all.parts().stream()
              .flatMap(part -> longestText(part).stream())
              .max(Comparator.comparingInt(text -> text.text().getBytes(UTF_8).length));
    };
  }

  /**
   * Texts of which at least one occurs in every text that matches, chosen to be long and few; empty
   * if no {@code most} texts or fewer are known.
   */
  public List<Requirement.Text> requiredAlternatives(int most) {
    return alternatives(requirement, most);
  }

  private static List<Requirement.Text> alternatives(Requirement requirement, int most) {
    return switch (requirement) {
      case Requirement.Text text -> List.of(text);
      case Requirement.Any any -> {
        List<List<Requirement.Text>> parts =
            any.parts().stream().map(part -> alternatives(part, most)).toList();
        List<Requirement.Text> all = parts.stream().flatMap(List::stream).distinct().toList();
        yield all.size() > most || parts.contains(List.of()) ? List.of() : all;
      }
      case Requirement.All all ->
          all.parts().stream()
              .map(part -> alternatives(part, most))
              .filter(texts -> !texts.isEmpty())
              .max(MORE_SELECTIVE)
              .orElse(List.of());
    };
  }

  private static int shortestBytes(List<Requirement.Text> texts) {
    return texts.stream().mapToInt(text -> text.text().getBytes(UTF_8).length).min().orElse(0);
  }

  /**
   * All texts that match, as an alternation of words has them; empty if they are more than {@code
   * most}, or not known.
   */
  public Optional<List<String>> texts(int most) {
    return Optional.ofNullable(new TextFinder(most).texts(expression)).map(List::copyOf);
  }

  /** The prefix of every matching text; perhaps empty. */
  public String prefix() {
    return TextFinder.prefix(expression);
  }

  /** Whether a text matches as soon as {@link #requiredText} occurs in it. */
  public boolean isContainment() {
    return isContainment;
  }

  /** A matcher of its own for one thread. */
  public RegexMatcher matcher() {
    return new RegexMatcher(program, begins);
  }

  /** Whether {@code text} matches. */
  public boolean matches(String text) {
    byte[] utf8 = text.getBytes(UTF_8);
    return matcher().matches(utf8, 0, utf8.length);
  }
}
