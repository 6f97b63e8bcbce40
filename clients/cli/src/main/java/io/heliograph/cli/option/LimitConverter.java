package io.heliograph.cli.option;

import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** How many items are wanted; more than an answer has are fetched page by page. */
public final class LimitConverter implements ITypeConverter<Integer> {

  private static final int MOST = 1_000_000;

  @Override
  public Integer convert(String text) {
    if (!text.matches("\\d{1,7}") || Integer.parseInt(text) < 1 || Integer.parseInt(text) > MOST) {
      throw new TypeConversionException("'" + text + "' (expected: 1 to " + MOST + ")");
    }
    return Integer.parseInt(text);
  }
}
