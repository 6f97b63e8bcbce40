package io.heliograph.cli.option;

import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses a result limit. A limit above the page size is reached by fetching several pages. */
public final class LimitConverter implements ITypeConverter<Integer> {

  private static final int LIMIT_MAX = 1_000_000;

  @Override
  public Integer convert(String text) {
    if (!text.matches("\\d{1,7}")
        || Integer.parseInt(text) < 1
        || Integer.parseInt(text) > LIMIT_MAX) {
      throw new TypeConversionException("'" + text + "' (expected: 1 to " + LIMIT_MAX + ")");
    }
    return Integer.parseInt(text);
  }
}
