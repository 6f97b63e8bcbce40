package io.heliograph.logindex.pattern;

import io.heliograph.storage.page.Bytes;
import io.heliograph.storage.page.BytesDictionary;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Merges templates that differ only in variable words. Confined to one thread.
 *
 * <p>Templates with the same number of words and the same separators form a group. A word position
 * with at most {@value #DISTINGUISHING_WORDS_MAX} distinct words distinguishes patterns (accepted,
 * rejected), so the group is split by it. The remaining positions, with more distinct words, are
 * variables (names, symbols), and the group becomes one template. If too few positions are
 * constant, however, the templates have too little in common and the group is split again. These
 * steps run once for each {@link MergePass}.
 */
final class TemplateMerge {

  private static final int DISTINGUISHING_WORDS_MAX = 5;

  /** Units that change with the size of the number before them. */
  private static final Pattern UNIT =
      Pattern.compile("(?i)([kmgt]i?)?b|bytes?|[num]?s|secs?|seconds?|min|minutes?|h|hours?");

  /** The placeholder for a word in a group's key. Never occurs in UTF-8. */
  private static final byte WORD = (byte) 0xfe;

  /** A template with the numbers of its words. */
  // Never compared.
  @SuppressWarnings("ArrayRecordComponent")
  private record TemplateWords(PatternTemplate template, int[] words) {}

  /**
   * Statistics of a group's word positions.
   *
   * @param fewest the position with the fewest words among those that distinguish patterns; -1 if
   *     none does
   * @param fewestOfAll the varying position with the fewest words
   */
  private record PositionStats(int fewest, int fewestOfAll, int same, int varying) {}

  private final BytesDictionary words = new BytesDictionary();
  private final int wildcard = words.add(new byte[] {TextRuns.WILDCARD}, 0, 1);
  private final Map<Bytes, PatternTemplate> merged = new HashMap<>();
  private byte[] groupKey = new byte[TemplateBuilder.LENGTH_MAX * 2];
  private int[] wordIds = new int[TemplateBuilder.LENGTH_MAX * 2];

  /** For each word, the last position scan in which it was seen. */
  private int[] seenAt = new int[0];

  private int scanNumber;

  private final MergePass pass;
  private final Runnable timeoutCheck;

  private TemplateMerge(MergePass pass, Runnable timeoutCheck) {
    this.pass = pass;
    this.timeoutCheck = timeoutCheck;
  }

  /**
   * Returns the merged templates. The inputs and their tallies are not modified.
   *
   * @param timeoutCheck called periodically; may throw to abort
   */
  static List<PatternTemplate> merge(Collection<PatternTemplate> templates, Runnable timeoutCheck) {
    Collection<PatternTemplate> merged = templates;
    for (MergePass pass : MergePass.values()) {
      merged = new TemplateMerge(pass, timeoutCheck).run(merged);
    }
    return new ArrayList<>(merged);
  }

  private Collection<PatternTemplate> run(Collection<PatternTemplate> templates) {
    Map<Bytes, List<TemplateWords>> groups = new HashMap<>();
    for (PatternTemplate template : templates) {
      addTo(groups, template);
    }
    seenAt = new int[words.size()];
    groups.values().forEach(this::split);
    return merged.values();
  }

  private void addTo(Map<Bytes, List<TemplateWords>> groups, PatternTemplate template) {
    byte[] text = template.text().unsafeArray();
    int count = 0;
    int length = 0;
    for (int at = 0; at < text.length; ) {
      int end = pass.wordEnd(text, at);
      if (end == at) {
        groupKey[length++] = text[at++];
      } else {
        groupKey[length++] = WORD;
        wordIds[count++] = words.add(text, at, end - at);
        at = end;
      }
    }
    groups
        .computeIfAbsent(Bytes.copyOf(groupKey, 0, length), ignored -> new ArrayList<>())
        .add(new TemplateWords(template, Arrays.copyOf(wordIds, count)));
  }

  private void split(List<TemplateWords> group) {
    timeoutCheck.run();
    if (group.size() == 1) {
      keep(group.getFirst().template());
      return;
    }
    PositionStats positionStats = positionStats(group);
    if (positionStats.fewest() >= 0) {
      split(group, positionStats.fewest());
    } else if (positionStats.same() >= pass.constantsPerVariable * positionStats.varying()) {
      keep(join(group));
    } else {
      split(group, positionStats.fewestOfAll());
    }
  }

  private void split(List<TemplateWords> group, int by) {
    Map<Integer, List<TemplateWords>> parts = new HashMap<>();
    for (TemplateWords template : group) {
      parts.computeIfAbsent(template.words()[by], ignored -> new ArrayList<>()).add(template);
    }
    parts.values().forEach(this::split);
  }

  /*
   * Analyzes the word positions. One with a wildcard is already a variable, not a discriminator.
   */
  private PositionStats positionStats(List<TemplateWords> group) {
    int fewest = -1;
    int fewestWords = Integer.MAX_VALUE;
    int fewestOfAll = -1;
    int fewestWordsOfAll = Integer.MAX_VALUE;
    int same = 0;
    int varying = 0;
    for (int i = 0; i < group.getFirst().words().length; i++) {
      int count = distinctWords(group, i);
      boolean hasWildcard = seenAt[wildcard] == scanNumber;
      if (count == 1) {
        same += hasWildcard ? 0 : 1;
        continue;
      }
      varying++;
      if (count < fewestWordsOfAll) {
        fewestWordsOfAll = count;
        fewestOfAll = i;
      }
      if (!hasWildcard
          && count <= DISTINGUISHING_WORDS_MAX
          && count < fewestWords
          && !holdsUnitsOrDates(group, i)) {
        fewestWords = count;
        fewest = i;
      }
    }
    return new PositionStats(fewest, fewestOfAll, same, varying);
  }

  private int distinctWords(List<TemplateWords> group, int at) {
    scanNumber++;
    int count = 0;
    for (TemplateWords template : group) {
      int word = template.words()[at];
      if (seenAt[word] != scanNumber) {
        seenAt[word] = scanNumber;
        count++;
      }
    }
    return count;
  }

  /** Whether a position holds only units or only date names, which never distinguish patterns. */
  private boolean holdsUnitsOrDates(List<TemplateWords> group, int at) {
    return all(group, at, word -> DateNames.isAtInAnyCase(word.unsafeArray(), 0, word.length()))
        || (at > 0
            && group.stream().allMatch(template -> template.words()[at - 1] == wildcard)
            && all(group, at, word -> UNIT.matcher(word.utf8()).matches()));
  }

  private boolean all(List<TemplateWords> group, int at, Predicate<Bytes> test) {
    return wordsAt(group, at).allMatch(test);
  }

  private Stream<Bytes> wordsAt(List<TemplateWords> group, int at) {
    return group.stream().map(template -> template.words()[at]).distinct().map(words::entry);
  }

  private PatternTemplate join(List<TemplateWords> group) {
    byte[] text = group.getFirst().template().text().unsafeArray();
    TemplateWriter joined = new TemplateWriter(text.length);
    int word = 0;
    for (int at = 0; at < text.length; ) {
      int end = pass.wordEnd(text, at);
      if (end == at) {
        joined.append(text[at++]);
      } else {
        joined.appendCovering(wordsAt(group, word++).toList());
        at = end;
      }
    }
    return new PatternTemplate(
        joined.toBytes(),
        TemplateCounts.sum(group.stream().map(template -> template.template().tally()).toList()));
  }

  /** Adds a result. Different groups can give the same text, because wildcards are combined. */
  private void keep(PatternTemplate template) {
    merged.merge(
        template.text(),
        template,
        (one, other) ->
            new PatternTemplate(
                one.text(), TemplateCounts.sum(List.of(one.tally(), other.tally()))));
  }
}
