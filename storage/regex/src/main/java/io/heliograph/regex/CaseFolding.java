package io.heliograph.regex;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Groups the code points that differ only in case, by Unicode's simple case folding: {@code k},
 * {@code K} and the Kelvin sign, for example.
 */
final class CaseFolding {

  /** All letters with case variants are below this code point. */
  private static final int LIMIT = 0x20000;

  /** The letters that have variants, ascending, and the variants of each, itself included. */
  private static final int[] LETTERS;

  private static final int[][] VARIANTS;

  static {
    Map<Integer, List<Integer>> byFolded = new HashMap<>();
    for (int letter = 0; letter < LIMIT; letter++) {
      int folded = fold(letter);
      if (folded != letter) {
        byFolded.computeIfAbsent(folded, first -> new ArrayList<>(List.of(first))).add(letter);
      }
    }
    Map<Integer, int[]> variants = new HashMap<>();
    for (List<Integer> same : byFolded.values()) {
      int[] letters = same.stream().mapToInt(Integer::intValue).toArray();
      same.forEach(letter -> variants.put(letter, letters));
    }
    LETTERS = variants.keySet().stream().mapToInt(Integer::intValue).sorted().toArray();
    VARIANTS = new int[LETTERS.length][];
    Arrays.setAll(VARIANTS, i -> variants.getOrDefault(LETTERS[i], new int[0]));
  }

  private CaseFolding() {}

  private static int fold(int letter) {
    // The dotted capital I and the dotless small one fold to nothing else outside of Turkish.
    return letter == 0x130 || letter == 0x131
        ? letter
        : Character.toLowerCase(Character.toUpperCase(letter));
  }

  /** Adds the variants of the letters from {@code first} to {@code last}. */
  static void addVariants(int first, int last, CodePoints.Builder target) {
    int at = Arrays.binarySearch(LETTERS, first);
    for (int i = at < 0 ? -at - 1 : at; i < LETTERS.length && LETTERS[i] <= last; i++) {
      for (int variant : VARIANTS[i]) {
        target.add(variant, variant);
      }
    }
  }
}
