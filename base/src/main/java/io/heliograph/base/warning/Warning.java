package io.heliograph.base.warning;

import io.heliograph.base.file.CapacityExceededException;
import io.heliograph.base.file.CorruptFileException;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/**
 * A reason why a result may be incomplete or wrong. Warnings are sorted by text.
 *
 * @param kind decides how code treats the result
 * @param text one sentence for users. No code interprets it, so it can be reworded.
 */
public record Warning(WarningKind kind, String text) implements Comparable<Warning> {
  private static final Comparator<Warning> ORDER =
      Comparator.comparing(Warning::text).thenComparing(Warning::kind);

  /** An exception that knows the kind of its warning. */
  public interface Cause {
    WarningKind kind();
  }

  public static Warning other(String text) {
    return WarningKind.OTHER.warning(text);
  }

  /** The warning of a read that returns a partial result after a failure. */
  public static Warning of(Throwable failure) {
    WarningKind kind =
        switch (failure) {
          case Cause cause -> cause.kind();
          case CapacityExceededException _ -> WarningKind.QUERY_LIMIT;
          case CorruptFileException _ -> WarningKind.UNREADABLE;
          default -> WarningKind.OTHER;
        };
    return kind.warning(String.valueOf(failure.getMessage()));
  }

  public static List<String> texts(Collection<Warning> warnings) {
    return warnings.stream().map(Warning::text).toList();
  }

  /** All texts in one line, for an error message. */
  public static String join(Collection<Warning> warnings) {
    return String.join("; ", texts(warnings));
  }

  /** Adds context, such as "log records: ", and keeps the kind. */
  public Warning prefixed(String context) {
    return kind.warning(context + text);
  }

  @Override
  public int compareTo(Warning other) {
    return ORDER.compare(this, other);
  }

  @Override
  public String toString() {
    return text;
  }
}
