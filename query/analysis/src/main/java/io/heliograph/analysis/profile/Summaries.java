package io.heliograph.analysis.profile;

import com.google.common.base.Ascii;
import io.heliograph.analysis.profile.FunctionChanges.Change;
import io.heliograph.api.v1.GetProfileResponse.Basis;
import io.heliograph.base.profile.ProfileType;
import io.heliograph.profilestore.query.MergedStacks;
import io.heliograph.storage.filter.Filter;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The sentence that states a result, or the reason why there is none. */
final class Summaries {
  private static final int NAME_LENGTH_MAX = 200;

  private Summaries() {}

  static String ofNothing(Selection selection) {
    return "%s has no %sprofiles in this range%s."
        .formatted(
            shortened(selection.service()),
            selection.type().isEmpty() ? "" : shortened(selection.type()) + " ",
            selection.filter().equals(Filter.ALL) ? "" : " that match the filter");
  }

  static String of(MergedProfile profile) {
    Optional<String> problem = spanProblem(profile);
    if (problem.isPresent()) {
      return problem.get();
    }
    MergedStacks stacks = profile.stacks();
    if (stacks.total() == 0 && profile.sampleCount() > 0 && profile.coverage().seconds() == 0) {
      return "These profiles are running totals, and an increase needs two of them from one process; widen the range.";
    }
    if (profile.hasTooFewSamples()) {
      return "%s too few to show where the %s goes; %s."
          .formatted(
              profile.sampleCount() == 1 ? "1 sample is" : profile.sampleCount() + " samples are",
              noun(profile.type()),
              profile.spans().isPresent()
                  ? "select all spans of the operation instead"
                  : "widen the range");
    }
    double[] selves = new CallGraph(stacks).selves(stacks.values());
    return IntStream.range(1, selves.length)
        .filter(function -> selves[function] > 0)
        .boxed()
        .min(
            Comparator.<Integer>comparingDouble(function -> -selves[function])
                .thenComparing(stacks.names()::get))
        .map(top ->
            "%s has the most %s of its own: %s%% of %s."
                .formatted(
                    shortened(stacks.names().get(top)),
                    noun(profile.type()),
                    number(100 * selves[top] / stacks.total()),
                    quantity(stacks.total(), profile.type())))
        .orElse("The profiles have no stacks with a value.");
  }

  private static Optional<String> spanProblem(MergedProfile profile) {
    if (profile.spans().isEmpty() || profile.sampleCount() > 0) {
      return Optional.empty();
    }
    if (profile.linkedShare() == 0) {
      return Optional.of(
          "The agent links no %s samples to spans; select by time or attributes instead."
              .formatted(profile.type().name()));
    }
    if (profile.spans().get().isBelowLinks()) {
      return Optional.of(
          "The samples of these traces are linked only to the service's outermost spans; select those instead.");
    }
    return profile.spans().get().count() == 0
        ? Optional.of("No span of the service matches in the time that profiles cover.")
        : Optional.empty();
  }

  /** Why a side cannot be compared. */
  static Optional<String> obstacle(MergedProfile profile) {
    return spanProblem(profile)
        .or(() ->
            profile.coverage().seconds() > 0
                ? Optional.empty()
                : Optional.of(
                    "The time that the profiles cover is unknown, because each process has only one; widen the range."));
  }

  static Optional<String> baselineObstacle(Optional<MergedProfile> baseline, ProfileType type) {
    return baseline.isEmpty()
        ? Optional.of(
            "The baseline has no %s profiles, so nothing is compared.".formatted(type.name()))
        : obstacle(baseline.get()).map(reason -> "Baseline: " + reason);
  }

  static String of(Comparison comparison) {
    return finding(comparison)
        + (comparison.remark().isEmpty() ? "" : "; " + comparison.remark())
        + ".";
  }

  private static String finding(Comparison comparison) {
    ProfileType type = comparison.current().type();
    String measure = measure(type, comparison.basis());
    double total = comparison.current().stacks().total() / comparison.divisor();
    double baselineTotal = comparison.baseline().stacks().total() / comparison.baselineDivisor();
    Optional<Change> first =
        Stream.concat(comparison.higher().stream(), comparison.lower().stream()).findFirst();
    if (first.isPresent()) {
      return shortened(first.get().name()) + " " + change(type, comparison.basis(), first.get());
    }
    if (comparison.background().isPresent()) {
      return "%s takes more %s, but not more per second, which is normal for background work when the traffic is lower"
          .formatted(shortened(comparison.background().get()), measure);
    }
    if (comparison.hasRestChanged()) {
      return "The %s went from %s to %s, but no function stands out from the others"
          .formatted(measure, quantity(baselineTotal, type), quantity(total, type));
    }
    return comparison.current().hasTooFewSamples() || comparison.baseline().hasTooFewSamples()
        ? "There are too few samples to compare: %d, and %d in the baseline"
            .formatted(comparison.current().sampleCount(), comparison.baseline().sampleCount())
        : "No function's " + measure + " has changed beyond normal variation";
  }

  /** For example, {@code takes 4.2 ms of CPU time per request, up from 1.4 ms}. */
  static String change(ProfileType type, Basis basis, Change change) {
    String before =
        (change.value() > change.baselineValue() ? "up from " : "down from ")
            + quantity(change.baselineValue(), type);
    return "takes %s of %s, %s"
        .formatted(
            quantity(change.value(), type),
            measure(type, basis),
            change.baselineValue() == 0 ? "and had no samples before" : before);
  }

  private static String measure(ProfileType type, Basis basis) {
    return noun(type) + " per " + Ascii.toLowerCase(basis.name().replace("BASIS_", ""));
  }

  private static String noun(ProfileType type) {
    return switch (type.name()) {
      case "cpu" -> type.unit().equals(ProfileType.NANOSECONDS) ? "CPU time" : "CPU use";
      case "wall" -> "wall time";
      case "alloc_space" -> "allocated memory";
      case "inuse_space" -> "memory in use";
      case "mutex_duration", "lock_duration" -> "lock delay";
      case "block_duration" -> "blocked time";
      default -> shortened(type.name());
    };
  }

  private static String quantity(double value, ProfileType type) {
    return switch (type.unit()) {
      case ProfileType.NANOSECONDS -> scaled(value, List.of("ns", "µs", "ms", "s"));
      case ProfileType.BYTES -> scaled(value, List.of("B", "kB", "MB", "GB", "TB"));
      case ProfileType.COUNT -> number(value);
      default -> number(value) + " " + shortened(type.unit());
    };
  }

  private static String scaled(double value, List<String> units) {
    int power = 0;
    while (power + 1 < units.size() && value >= Math.pow(1_000, power + 1)) {
      power++;
    }
    return number(value / Math.pow(1_000, power)) + " " + units.get(power);
  }

  private static String number(double value) {
    return new BigDecimal(value, new MathContext(3)).stripTrailingZeros().toPlainString();
  }

  private static String shortened(String name) {
    return Ascii.truncate(name, NAME_LENGTH_MAX, "…");
  }
}
