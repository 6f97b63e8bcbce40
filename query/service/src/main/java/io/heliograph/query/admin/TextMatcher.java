package io.heliograph.query.admin;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * Finds the copies that may have come from some items.
 *
 * <p>A copy is rarely equal to its source: the server replaces values with wildcards, joins fields
 * and shortens long texts. But it invents no words, so a copy matches an item that has all its
 * words. A word next to a wildcard or a cut may be a part of the item's word.
 *
 * <p>Example: a record has the body {@code order 17 of Ingeborg Halvorsen failed}. It matches
 * {@code order * of Ingeborg Halv…}, but not {@code order * of Ingeborg Berg failed}.
 *
 * <p>Thread-safe.
 */
final class TextMatcher {

  private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}]+");
  private static final Pattern ESCAPE = Pattern.compile("\\\\[nrt]");
  private static final String CUT_MARKS = "*…<>";

  /** A longer text may have been cut without a mark. */
  private static final int UNCUT_LENGTH_MAX = 100;

  private record Wanted(TextCopy copy, List<String> whole, List<String> partial) {

    boolean isIn(Set<String> words) {
      return words.containsAll(whole)
          && partial.stream().allMatch(part -> words.stream().anyMatch(it -> it.contains(part)));
    }
  }

  /** By the longest whole word, which is empty for a copy without one. */
  private final Map<String, List<Wanted>> index = new HashMap<>();

  private final Set<TextCopy> unmatched = ConcurrentHashMap.newKeySet();
  private final Set<TextCopy> matched = ConcurrentHashMap.newKeySet();

  TextMatcher(Collection<TextCopy> copies) {
    for (TextCopy copy : copies) {
      if (WORD.matcher(copy.text()).find() && unmatched.add(copy)) {
        Wanted wanted = split(copy);
        String longest =
            wanted.whole.stream().max(Comparator.comparingInt(String::length)).orElse("");
        index.computeIfAbsent(longest, _ -> new ArrayList<>()).add(wanted);
      }
    }
  }

  private static Wanted split(TextCopy copy) {
    String end = copy.text().length() > UNCUT_LENGTH_MAX ? "…" : " ";
    String text = (" " + copy.service() + " " + copy.text() + end).toLowerCase(Locale.ROOT);
    Wanted wanted = new Wanted(copy, new ArrayList<>(), new ArrayList<>());
    WORD.matcher(text)
        .results()
        .forEach(word -> {
          boolean isCut =
              CUT_MARKS.indexOf(text.charAt(word.start() - 1)) >= 0
                  || CUT_MARKS.indexOf(text.charAt(word.end())) >= 0;
          (isCut ? wanted.partial : wanted.whole).add(word.group());
        });
    return wanted;
  }

  /** Tests the copies against the texts of one item. */
  void accept(List<String> item) {
    Set<String> words = new HashSet<>(Set.of(""));
    for (String text : item) {
      addWords(text, words);
      if (text.indexOf('\\') >= 0) {
        addWords(ESCAPE.matcher(text).replaceAll(" "), words);
      }
    }
    for (String word : words) {
      for (Wanted wanted : index.getOrDefault(word, List.of())) {
        if (unmatched.contains(wanted.copy) && wanted.isIn(words)) {
          matched.add(wanted.copy);
          unmatched.remove(wanted.copy);
        }
      }
    }
  }

  private static void addWords(String text, Set<String> words) {
    WORD.matcher(text.toLowerCase(Locale.ROOT)).results().forEach(word -> words.add(word.group()));
  }

  /** Whether further items cannot change the result. */
  boolean isDone() {
    return unmatched.isEmpty();
  }

  Set<TextCopy> matched() {
    return Set.copyOf(matched);
  }
}
