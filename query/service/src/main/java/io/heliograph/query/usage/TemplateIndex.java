package io.heliograph.query.usage;

import com.google.common.base.Splitter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the log patterns that a few other patterns may cover. Immutable.
 *
 * <p>Comparing 200 reported patterns with all 20,000 takes four million comparisons. But {@code
 * user <*> logged in today} covers only patterns that contain " logged in today", and so the word
 * "logged". The index lists the patterns that have each such word.
 */
final class TemplateIndex {

  private static final Splitter WORDS = Splitter.on(' ');

  private final List<TemplateRegex> all;
  private final Map<String, List<TemplateRegex>> byWord = new HashMap<>();

  /**
   * @param wanted the patterns for which {@link #candidates} is fast
   */
  TemplateIndex(Collection<TemplateRegex> all, Collection<TemplateRegex> wanted) {
    this.all = List.copyOf(all);
    for (TemplateRegex pattern : wanted) {
      innerWords(pattern.longestLiteral()).forEach(word -> byWord.put(word, new ArrayList<>()));
    }
    for (TemplateRegex pattern : all) {
      for (String word : WORDS.split(pattern.template())) {
        List<TemplateRegex> having = byWord.get(word);
        if (having != null && (having.isEmpty() || !having.getLast().equals(pattern))) {
          having.add(pattern);
        }
      }
    }
  }

  /** The first and the last word of a literal may be the ends of longer words. */
  private static List<String> innerWords(String literal) {
    List<String> words = WORDS.splitToList(literal);
    return words.size() < 3 ? List.of() : words.subList(1, words.size() - 1);
  }

  /** All patterns that this one {@linkplain TemplateRegex#covers covers}, and some others. */
  List<TemplateRegex> candidates(TemplateRegex pattern) {
    List<TemplateRegex> fewest = all;
    for (String word : innerWords(pattern.longestLiteral())) {
      List<TemplateRegex> having = byWord.getOrDefault(word, all);
      fewest = having.size() < fewest.size() ? having : fewest;
    }
    return fewest;
  }
}
