package io.heliograph.analysis.cause.evidence;

import io.heliograph.api.v1.Evidence.Kind;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The clues of a suspect, in the order in which they explain it.
 *
 * @param clues those that name what changed are first, and the others follow by strength
 * @param leading the clues of the first sentence: a symptom, after the event that explains it
 * @param change the short form of the first sentence, without a new version
 */
public record Account(List<Clue> clues, List<Clue> leading, String change) {

  /** A resource metric explains a slowdown from this strength. */
  private static final double EXPLAINING_STRENGTH_MIN = 1;

  /** The kinds that name what changed, the most useful first. A time only shows where. */
  private static final List<Kind> SPECIFIC =
      List.of(
          Kind.KIND_FAILURE,
          Kind.KIND_SILENCE,
          Kind.KIND_CACHE_MISS,
          Kind.KIND_CHILD_SPAN,
          Kind.KIND_ERROR_LOG);

  /** The kinds that can say why something is silent. */
  private static final List<Kind> MESSAGES = List.of(Kind.KIND_FAILURE, Kind.KIND_ERROR_LOG);

  /**
   * @param clues the strongest of each kind, strongest first
   */
  public static Account of(List<Clue> clues, boolean isWeak) {
    List<Clue> symptoms = clues.stream().filter(Clue::isSymptom).toList();
    if (symptoms.isEmpty()) {
      return new Account(clues, clues.subList(0, 1), clues.getFirst().change());
    }
    Clue symptom = mostSpecific(symptoms);
    Optional<Clue> resource =
        ofKind(clues, Kind.KIND_RESOURCE)
            .filter(
                clue -> !isWeak && clue.strength() >= EXPLAINING_STRENGTH_MIN && symptom.isTime());
    Optional<Clue> event =
        isWeak ? Optional.empty() : ofKind(clues, Kind.KIND_DEPLOY).or(() -> resource);
    List<Clue> leading = Stream.concat(event.stream(), Stream.of(symptom)).toList();
    // A handler that catches an exception leaves only the status on its span.
    Optional<Clue> log =
        ofKind(clues, Kind.KIND_ERROR_LOG)
            .filter(clue ->
                symptom.kind() == Kind.KIND_FAILURE
                    && symptom.evidence().getMessage().isEmpty()
                    && 2 * clue.strength() >= EXPLAINING_STRENGTH_MIN);
    // The timeout of a dependency says less than the slowdown that caused it.
    Clue strongest = symptoms.getFirst();
    String own =
        ofKind(clues, Kind.KIND_FAILURE)
            .map(Clue::evidence)
            .filter(failure ->
                strongest.isTime()
                    && !strongest.suspect().isService()
                    && strongest.evidence().getOperation().equals(failure.getOperation())
                    && CallFailure.reportsCutOff(failure.getMessage()))
            .map(failure ->
                strongest.change() + ", and fails with " + Wording.quoted(failure.getMessage()))
            .orElse(symptom.change());
    String change =
        ofKind(clues, Kind.KIND_IMBALANCE).map(clue -> clue.change() + ", and ").orElse("")
            + own
            + resource.or(() -> log).map(clue -> ", and " + clue.change()).orElse("");
    return new Account(
        Stream.concat(leading.stream(), clues.stream()).distinct().toList(), leading, change);
  }

  /** The most useful of the symptoms that come close to the strongest. */
  private static Clue mostSpecific(List<Clue> symptoms) {
    Clue strongest = symptoms.getFirst();
    if (strongest.kind() != Kind.KIND_SILENCE) {
      return first(SPECIFIC, symptoms, strongest.strength() / 2).orElse(strongest);
    }
    return first(MESSAGES, symptoms, strongest.strength() / 4).orElse(strongest);
  }

  private static Optional<Clue> first(List<Kind> kinds, List<Clue> clues, double strengthMin) {
    return kinds.stream()
        .flatMap(kind -> ofKind(clues, kind).stream())
        .filter(clue -> clue.strength() >= strengthMin)
        .findFirst();
  }

  private static Optional<Clue> ofKind(List<Clue> clues, Kind kind) {
    return clues.stream().filter(clue -> clue.kind() == kind).findFirst();
  }

  /** The first clue that comes from spans. */
  public Optional<Clue> ofSpans() {
    return clues.stream().filter(clue -> !clue.affected().spans().isEmpty()).findFirst();
  }
}
