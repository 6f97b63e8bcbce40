package io.heliograph.tracestore.read;

import io.heliograph.base.warning.Warning;
import io.heliograph.base.warning.WarningKind;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.budget.SearchStatistics;
import io.heliograph.storage.budget.Truncation;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The completeness and cost of a read.
 *
 * @param warnings one user-facing sentence for each reason that data was skipped, such as an
 *     exhausted budget or a corrupt partition
 * @param truncation present if a limit stopped the read; it follows from the warnings unless the
 *     read knows what it covered
 */
public record ReadOutcome(
    List<Warning> warnings, SearchStatistics statistics, Optional<Truncation> truncation) {

  public ReadOutcome {
    warnings = List.copyOf(warnings);
    truncation = truncation.isPresent() ? truncation : Truncation.of(warnings);
  }

  public ReadOutcome(List<Warning> warnings, SearchStatistics statistics) {
    this(warnings, statistics, Optional.empty());
  }

  /** Replaces the truncation, if the read has one. */
  public ReadOutcome covering(Supplier<Truncation> known) {
    return new ReadOutcome(warnings, statistics, truncation.map(_ -> known.get()));
  }

  public boolean isComplete() {
    return warnings.isEmpty();
  }

  /** Whether the read lacks at most the frames of gaps in the ingest log. */
  public boolean isCompleteExceptForGaps() {
    return warnings.stream()
        .map(Warning::kind)
        .allMatch(kind -> kind == WarningKind.DATA_LOST || kind == WarningKind.DEAD_LETTERED);
  }

  /**
   * Combines the outcomes of the parts of a read.
   *
   * @param budget the search budget of the whole read; its statistics include those of the parts
   */
  public static ReadOutcome merge(Stream<ReadOutcome> parts, SearchBudget budget) {
    return new ReadOutcome(
        parts.flatMap(part -> part.warnings.stream()).distinct().toList(), budget.statistics());
  }
}
