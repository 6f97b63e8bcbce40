package io.heliograph.bench.fullload;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.heliograph.bench.result.Figure;
import io.heliograph.bench.result.Verdict;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class FullLoadTest {

  @Test
  void verdict_namesMissedBounds_andUnmeasuredFigures() {
    Verdict verdict = new Verdict();
    verdict.add("unbounded", 1e9, "");
    verdict.atMost("at the bound", 2, "s", 2);
    assertThat(verdict.isMet()).isTrue();

    verdict.atMost("slow", 2.1, "s", 2);
    verdict.atLeast("few", 9, "", 10);
    verdict.atMost("unmeasured", Double.NaN, "", 0);

    assertThat(verdict.isMet()).isFalse();
    assertThat(verdict.sections().getFirst().notes())
        .containsExactly("**Missed:** slow; few; unmeasured.");
  }

  @Test
  void freshness_isReportedByMinute() {
    assertThat(
            SpanProbes.section(List.of(0.1, 9.0, 0.3, 0.2, 4.0), Duration.ofSeconds(4)).figures())
        .containsExactly(
            Figure.of("slowest", "minute 1", 9.0, "s"),
            Figure.of("slowest", "minute 2", 0.3, "s"),
            Figure.of("slowest", "minute 3", 4.0, "s"));
  }

  @Test
  void lateGrowth_comparesTheLastThirdWithTheEarlierPeak() {
    assertThat(
            new ResourceUse(List.of(), List.of(), List.of(1.0, 4.0, 2.0, 3.0, 5.0, 4.0))
                .lateGrowthPercent())
        .isEqualTo(25);
    assertThat(new ResourceUse(List.of(), List.of(), List.of(1.0, 4.0, 3.0)).lateGrowthPercent())
        .isZero();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'statistics':{'complete':true,'warnings':['sampled']}}",
        "{'batch':{}}\n{'summary':{'statistics':{'complete':true}}}\n",
        "{'data':{},'warnings':['sample has start time that overlaps with previous sample']}"
      })
  void completeResponse_passes(String body) throws IOException {
    assertThat(Investigation.whyIncomplete(json(body))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'statistics':{'warnings':['limit']}}",
        "{'batch':{}}\n{'summary':{'statistics':{'warnings':['limit']}}}\n",
        "{'data':{},'warnings':['limit']}"
      })
  void incompleteResponse_isReported(String body) throws IOException {
    assertThat(Investigation.whyIncomplete(json(body)).orElseThrow()).contains("limit");
  }

  @Test
  void streamThatEndsWithAnError_fails() {
    assertThatIOException()
        .isThrownBy(() -> Investigation.whyIncomplete(json("{'batch':{}}\n{'error':{'code':504}}")))
        .withMessageContaining("504");
  }

  private static byte[] json(String body) {
    return body.replace('\'', '"').getBytes(UTF_8);
  }
}
