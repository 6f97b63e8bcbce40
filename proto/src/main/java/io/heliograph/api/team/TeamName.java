package io.heliograph.api.team;

import java.util.Collection;
import java.util.Comparator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The rule for the name of a team. */
public final class TeamName {
  /** The rule, for error messages. */
  public static final String RULE = "1 to 60 lowercase letters, digits or hyphens, no hyphen first";

  private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9-]{0,59}");

  private TeamName() {}

  public static boolean isValid(String name) {
    return NAME.matcher(name).matches();
  }

  /** A hint for the message about a missing team: the most similar name. Empty without teams. */
  public static String nearest(String name, Collection<String> teams) {
    return teams.stream()
        .min(Comparator.comparingInt(team -> editDistance(name, team)))
        .map(team -> " (the nearest name is " + team + ")")
        .orElse("");
  }

  /** The Levenshtein distance, computed in one row of its matrix. */
  private static int editDistance(String from, String to) {
    int[] row = IntStream.rangeClosed(0, to.length()).toArray();
    for (int i = 0; i < from.length(); i++) {
      int diagonal = row[0]++;
      for (int j = 0; j < to.length(); j++) {
        int replaced = diagonal + (from.charAt(i) == to.charAt(j) ? 0 : 1);
        diagonal = row[j + 1];
        row[j + 1] = Math.min(replaced, Math.min(row[j], diagonal) + 1);
      }
    }
    return row[to.length()];
  }
}
