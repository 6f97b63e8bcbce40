package io.heliograph.api.team;

import java.util.regex.Pattern;

/** The rule for the name of a team. */
public final class TeamName {
  /** The rule, for error messages. */
  public static final String RULE = "1 to 60 lowercase letters, digits or hyphens, no hyphen first";

  private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9-]{0,59}");

  private TeamName() {}

  public static boolean isValid(String name) {
    return NAME.matcher(name).matches();
  }
}
