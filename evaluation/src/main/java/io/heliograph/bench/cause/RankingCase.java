package io.heliograph.bench.cause;

import io.heliograph.api.v1.LabelledCause;
import io.heliograph.api.v1.ScoreTerm;
import io.heliograph.api.v1.Suspect;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A labelled analysis, reduced to the terms of its suspects. Immutable.
 *
 * @param suspects in the server's order
 */
record RankingCase(String system, boolean isFault, List<Candidate> suspects) {

  record Candidate(Map<String, Double> terms, boolean isRight) {

    double term(String name) {
      return terms.getOrDefault(name, 0.0);
    }
  }

  static RankingCase of(LabelledCause labelled) {
    return new RankingCase(
        labelled.getSystem(),
        labelled.getCausesCount() > 0,
        labelled.getRootCause().getSuspectsList().stream()
            .map(suspect -> candidate(suspect, labelled.getCausesList()))
            .toList());
  }

  private static Candidate candidate(Suspect suspect, List<String> causes) {
    String name = suspect.getService();
    Map<String, Double> terms =
        suspect.getTermsList().stream()
            .collect(Collectors.toMap(ScoreTerm::getName, ScoreTerm::getValue));
    return new Candidate(
        terms, causes.contains(name) || causes.contains(name.replaceFirst(":\\d+$", "")));
  }

  boolean listsCause() {
    return suspects.stream().anyMatch(Candidate::isRight);
  }
}
