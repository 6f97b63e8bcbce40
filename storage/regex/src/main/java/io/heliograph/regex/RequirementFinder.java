package io.heliograph.regex;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Finds the literals that every match of an expression contains. Confined to one thread. */
final class RequirementFinder {

  /**
   * Malformed bytes are read as this code point, so the input's bytes may differ from its encoding.
   */
  private static final int REPLACEMENT = 0xfffd;

  private static final int NONE = -1;

  /** No letter has more forms that differ only in case. */
  private static final int CASE_VARIANTS_MAX = 4;

  private final boolean isAnyCase;
  private final List<Requirement> found = new ArrayList<>();
  private final StringBuilder text = new StringBuilder();

  /** Whether {@link #text} contains a case-sensitive letter. */
  private boolean hasExactLetter;

  /** Whether it contains a case-insensitive letter. */
  private boolean hasFoldedLetter;

  private RequirementFinder(boolean isAnyCase) {
    this.isAnyCase = isAnyCase;
  }

  static Requirement find(RegexNode expression) {
    return find(expression, false);
  }

  /** See {@link Regex#requirementInAnyCase}. */
  static Requirement findInAnyCase(RegexNode expression) {
    return find(expression, true);
  }

  private static Requirement find(RegexNode expression, boolean isAnyCase) {
    return switch (expression) {
      case RegexNode.Assertion assertion -> Requirement.NOTHING;
      case RegexNode.Repeat repeat ->
          repeat.min() > 0 ? find(repeat.part(), isAnyCase) : Requirement.NOTHING;
      case RegexNode.Choice(List<RegexNode> parts) ->
          Requirement.anyOf(parts.stream().map(part -> find(part, isAnyCase)).toList());
      case RegexNode.OneOf one -> new RequirementFinder(isAnyCase).ofSequence(List.of(one));
      case RegexNode.Sequence(List<RegexNode> parts) ->
          new RequirementFinder(isAnyCase).ofSequence(parts);
    };
  }

  private Requirement ofSequence(List<RegexNode> parts) {
    for (RegexNode part : parts) {
      if (!(part instanceof RegexNode.OneOf(CodePoints points))) {
        endText();
        found.add(find(part, isAnyCase));
      } else if (isAnyCase) {
        addInAnyCase(points);
      } else {
        add(points);
      }
    }
    endText();
    return Requirement.allOf(found);
  }

  private void addInAnyCase(CodePoints points) {
    if (points.size() <= CASE_VARIANTS_MAX
        && !points.contains(REPLACEMENT)
        && Arrays.stream(points.toArray()).map(RequirementFinder::fold).distinct().count() == 1) {
      text.appendCodePoint(points.first());
    } else {
      endText();
    }
  }

  private static int fold(int letter) {
    return Character.toLowerCase(Character.toUpperCase(letter));
  }

  private void add(CodePoints points) {
    int letter = points.size() == 1 ? points.first() : NONE;
    int folded = foldedLetter(points);
    if (letter != NONE && letter != REPLACEMENT) {
      append(letter, isAsciiLetter(letter), false);
    } else if (folded != NONE) {
      append(folded, false, true);
    } else {
      endText();
    }
  }

  private void append(int letter, boolean isExact, boolean isFolded) {
    if ((isExact && hasFoldedLetter) || (isFolded && hasExactLetter)) {
      endText();
    }
    text.appendCodePoint(letter);
    hasExactLetter |= isExact;
    hasFoldedLetter |= isFolded;
  }

  private static boolean isAsciiLetter(int letter) {
    return letter < 0x80 && Character.isLetter(letter);
  }

  /** The lower-case letter if the class is an ASCII letter in either case and nothing else. */
  private static int foldedLetter(CodePoints points) {
    if (points.size() != 2 || !isAsciiLetter(points.first())) {
      return NONE;
    }
    int lower = Character.toLowerCase(points.first());
    return lower != points.first() && points.contains(lower) ? lower : NONE;
  }

  private void endText() {
    if (!text.isEmpty()) {
      found.add(new Requirement.Text(text.toString(), hasFoldedLetter));
    }
    text.setLength(0);
    hasExactLetter = false;
    hasFoldedLetter = false;
  }
}
