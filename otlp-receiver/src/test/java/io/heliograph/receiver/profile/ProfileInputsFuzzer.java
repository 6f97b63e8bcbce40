package io.heliograph.receiver.profile;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.google.common.primitives.Bytes;
import io.heliograph.base.profile.Profile;
import io.heliograph.base.profile.RequestDecoder;
import io.heliograph.base.profile.RequestEncoder;
import io.heliograph.base.profile.wire.ProfileException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Gives arbitrary bytes to each reader. The first byte selects the reader. */
final class ProfileInputsFuzzer {
  private static final List<Function<byte[], List<Profile>>> READERS =
      List.of(
          body -> ProfileInputs.otlp(body, "app"),
          body -> ProfileInputs.pprof(body, "app"),
          body -> ProfileInputs.jfr(body, "app"),
          Results::pyroscopePush,
          body -> Results.pyroscopeIngest(Map.of("name", "app"), PyroscopeTest.FORM, body),
          body ->
              Results.pyroscopeIngest(
                  Map.of("name", "app", "format", "jfr"), PyroscopeTest.FORM, body),
          body -> RequestDecoder.decode(body, 0, body.length));

  static List<byte[]> examples() {
    byte[] pprof = PprofReaderTest.cpu().bytes();
    List<byte[]> bodies =
        List.of(
            OtlpReaderTest.example().build().toByteArray(),
            pprof,
            JfrReaderTest.example(),
            PyroscopeTest.push(Map.of("service_name", "app"), PprofReaderTest.cpu()),
            PyroscopeTest.form(
                Map.of(
                    "profile",
                    pprof,
                    "sample_type_config",
                    "{\"cpu\":{\"cumulative\":true}}".getBytes(UTF_8))),
            PyroscopeTest.form(
                Map.of("jfr", JfrReaderTest.example(), "labels", JfrReaderTest.labels())),
            RequestEncoder.encode(ProfileInputs.pprof(pprof, "app")));
    return IntStream.range(0, bodies.size())
        .mapToObj(i -> Bytes.concat(new byte[] {(byte) i}, bodies.get(i)))
        .toList();
  }

  static Stream<Arguments> seeds() {
    return examples().stream().map(input -> Arguments.of((Object) input));
  }

  @MethodSource("seeds")
  @FuzzTest(maxDuration = "5m")
  void anyInput_isRejected_orSurvivesTheLog(byte[] input) {
    var _ = isAccepted(input);
  }

  static boolean isAccepted(byte[] input) {
    if (input.length == 0) {
      return false;
    }
    List<Profile> profiles;
    try {
      profiles =
          READERS
              .get(Math.floorMod(input[0], READERS.size()))
              .apply(Arrays.copyOfRange(input, 1, input.length));
    } catch (ProfileException e) {
      return false;
    }
    assertThat(RequestEncoder.encode(Results.logged(profiles)))
        .isEqualTo(RequestEncoder.encode(profiles));
    return true;
  }
}
