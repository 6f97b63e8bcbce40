package io.heliograph.regex;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Enumerates the strings that an expression matches, if they are few. For {@code get|post}, an
 * index can then look up two values instead of testing all. The lookups replace the expression, so
 * the set is never partial. Immutable.
 */
final class LiteralEnumerator {

  /**
   * Malformed bytes are read as this code point, so the input's bytes may differ from its encoding.
   */
  private static final int REPLACEMENT = 0xfffd;

  private static final Set<String> EMPTY_TEXT = Set.of("");

  private final int maximum;

  /**
   * @param maximum the maximum number of strings
   */
  LiteralEnumerator(int maximum) {
    this.maximum = maximum;
  }

  /** All strings that an expression matches; null if there are too many, or they are unknown. */
  @Nullable Set<String> texts(RegexNode expression) {
    return texts(expression, true, true);
  }

  /**
   * @param isFirst whether nothing precedes the node
   * @param isLast whether nothing follows the node
   */
  private @Nullable Set<String> texts(RegexNode node, boolean isFirst, boolean isLast) {
    return switch (node) {
      case RegexNode.OneOf(CodePoints points) -> characters(points);
      case RegexNode.Assertion(Condition condition) ->
          (isFirst && condition == Condition.TEXT_BEGIN)
                  || (isLast && condition == Condition.TEXT_END)
              ? EMPTY_TEXT
              : null;
      case RegexNode.Sequence(List<RegexNode> parts) -> sequence(parts, isFirst, isLast);
      case RegexNode.Choice(List<RegexNode> parts) -> {
        List<@Nullable Set<String>> choices = new ArrayList<>();
        parts.forEach(part -> choices.add(texts(part, isFirst, isLast)));
        yield union(choices);
      }
      case RegexNode.Repeat(RegexNode part, int min, int max) ->
          repeat(texts(part, false, false), min, max);
    };
  }

  private @Nullable Set<String> characters(CodePoints points) {
    if (points.size() > maximum || points.contains(REPLACEMENT)) {
      return null;
    }
    Set<String> characters = new LinkedHashSet<>();
    for (int point : points.toArray()) {
      if (Character.getType(point) == Character.SURROGATE) {
        return null;
      }
      characters.add(Character.toString(point));
    }
    return characters;
  }

  private @Nullable Set<String> sequence(List<RegexNode> parts, boolean isFirst, boolean isLast) {
    Set<String> texts = EMPTY_TEXT;
    for (int i = 0; i < parts.size() && texts != null; i++) {
      boolean isPartFirst = isFirst && texts.equals(EMPTY_TEXT);
      boolean isPartLast =
          isLast
              && parts.subList(i + 1, parts.size()).stream()
                  .allMatch(RegexNode.Assertion.class::isInstance);
      texts = product(texts, texts(parts.get(i), isPartFirst, isPartLast));
    }
    return texts;
  }

  private @Nullable Set<String> product(Set<String> begins, @Nullable Set<String> ends) {
    if (ends == null || (long) begins.size() * ends.size() > maximum) {
      return null;
    }
    Set<String> texts = new LinkedHashSet<>();
    for (String begin : begins) {
      for (String end : ends) {
        texts.add(begin + end);
      }
    }
    return texts;
  }

  private @Nullable Set<String> union(List<@Nullable Set<String>> choices) {
    Set<String> texts = new LinkedHashSet<>();
    for (Set<String> choice : choices) {
      if (choice == null) {
        return null;
      }
      texts.addAll(choice);
    }
    return texts.size() > maximum ? null : texts;
  }

  private @Nullable Set<String> repeat(@Nullable Set<String> once, int min, int max) {
    if (once == null || max == RegexNode.UNBOUNDED) {
      return null;
    }
    // Different counts can yield the same strings, so the limit applies to their union.
    Set<String> found = new LinkedHashSet<>();
    Set<String> texts = EMPTY_TEXT;
    for (int count = 0; count <= max && texts != null; count++) {
      if (count >= min) {
        found.addAll(texts);
      }
      texts = count == max ? texts : product(texts, once);
    }
    return texts == null || found.size() > maximum ? null : found;
  }

  /** The common prefix of all strings that an expression matches, which may be empty. */
  static String prefix(RegexNode expression) {
    StringBuilder prefix = new StringBuilder();
    for (RegexNode part : RegexNode.partsOf(expression)) {
      if (part instanceof RegexNode.OneOf(CodePoints points)
          && points.size() == 1
          && points.first() != REPLACEMENT) {
        prefix.appendCodePoint(points.first());
      } else if (!part.equals(new RegexNode.Assertion(Condition.TEXT_BEGIN))) {
        return prefix.toString();
      }
    }
    return prefix.toString();
  }
}
