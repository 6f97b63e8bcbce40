package io.heliograph.server;

import io.heliograph.api.v1.ExportSignal;
import io.heliograph.server.ExtremeShapes.Shape;
import io.heliograph.testkit.Rounds;
import io.heliograph.testkit.Seeds;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * No accepted input ends a server with a heap of 512 MiB, stops another tenant, or is lost. Each
 * {@link ExtremeTrial} has one shape of each signal. The short form runs one trial with a sample of
 * the queries. The long form runs as many as it takes to send every shape.
 *
 * <p>A shape's requests depend only on the seed and its name. To repeat one alone, add {@code
 * -Dheliograph.test.shapes=logs/long-values} to the seed. A failed trial keeps its directory, with
 * the server's log and any heap dump.
 */
@Timeout(3_600)
class ExtremeInputIT {

  /** A regular expression. Each shape whose name contains a match is sent in its usual trial. */
  private static final String SHAPES = "heliograph.test.shapes";

  static Stream<List<Shape>> trials() {
    SplittableRandom random = Seeds.random("ExtremeInputIT");
    List<List<Shape>> trials = new ArrayList<>();
    for (ExportSignal signal : ExtremeShapes.SIGNALS) {
      List<Shape> shapes = new ArrayList<>(ExtremeShapes.of(signal));
      Collections.shuffle(shapes, random);
      for (int trial = 0; trial < shapes.size(); trial++) {
        if (trial == trials.size()) {
          trials.add(new ArrayList<>());
        }
        trials.get(trial).add(shapes.get(trial));
      }
    }
    Pattern selected = Pattern.compile(System.getProperty(SHAPES, ""));
    return trials.stream()
        .limit(selected.pattern().isEmpty() ? Rounds.of(1, trials.size()) : trials.size())
        .map(trial -> trial.stream().filter(one -> selected.matcher(one.name()).find()).toList())
        .filter(trial -> !trial.isEmpty());
  }

  @ParameterizedTest
  @MethodSource("trials")
  void server_lives_serves_a_small_tenant_and_keeps_each_acknowledged_item(
      List<Shape> shapes, @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
      throws Exception {
    try (ExtremeTrial trial = new ExtremeTrial(shapes, directory)) {
      trial.run();
    }
  }
}
