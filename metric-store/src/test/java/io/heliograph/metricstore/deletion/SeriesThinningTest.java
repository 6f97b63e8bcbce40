package io.heliograph.metricstore.deletion;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.heliograph.ingestlog.TimeFrames;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class SeriesThinningTest {

  @ParameterizedTest
  @CsvSource({"true, false", "false, true"})
  void replica_readsTheDecisionThatTheLeaderWrote(
      boolean removesUnmatched, boolean keepsExemplars) {
    SeriesRules rules =
        new SeriesRules(
            List.of(new SeriesRule("up", 1), new SeriesRule("", 0.25)),
            List.of(new SeriesRule("{job=\"a\"}", 0.5)),
            removesUnmatched,
            keepsExemplars);
    SeriesThinning decision =
        new SeriesThinning("tenant", 7, rules, List.of("a.b"), List.of("a_b", "a.b"));

    assertThat(SeriesThinning.in(decision.frame(9))).contains(decision);
    assertThat(SeriesThinning.in(TimeFrames.frame(Instant.EPOCH))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(doubles = {0, 1.01})
  void sampleRateOutsideItsRange_isRejected(double rate) {
    assertThatIllegalArgumentException().isThrownBy(() -> new SeriesRule("up", rate));
  }
}
