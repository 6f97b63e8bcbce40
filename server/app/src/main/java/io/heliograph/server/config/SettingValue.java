package io.heliograph.server.config;

import java.util.List;

/**
 * A setting as it was given, before it is checked. Immutable.
 *
 * @param entries the value as a list
 * @param origin where the value was set, for error messages
 */
record SettingValue(String text, List<String> entries, String origin) {

  /** A value that was given as one string. */
  static SettingValue of(ConfigKey key, String text, String origin) {
    return new SettingValue(text, ListSyntax.splitValue(key, text), origin);
  }
}
