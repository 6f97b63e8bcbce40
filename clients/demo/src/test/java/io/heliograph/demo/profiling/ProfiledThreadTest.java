package io.heliograph.demo.profiling;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.profile.Frame;
import io.heliograph.base.profile.Profile;
import io.heliograph.demo.telemetry.ServiceIdentity;
import io.heliograph.receiver.profile.ProfileInputs;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ProfiledThreadTest {
  private final List<CpuProfile> reported = new CopyOnWriteArrayList<>();

  /** Takes dozens of sampling periods. */
  private static double logarithms() {
    double sum = 0;
    for (int i = 1; i < 40_000_000; i++) {
      sum += StrictMath.log(i);
    }
    return sum;
  }

  private void assertSamples(String version, long spanId) {
    assertThat(
            reported.stream()
                .filter(one -> one.path().contains("service.version%3D" + version))
                .flatMap(one -> ProfileInputs.pprof(one.pprof(), "").stream())
                .map(Profile::samples)
                .flatMap(List::stream))
        .allMatch(sample -> sample.spanId() == spanId)
        .flatMap(sample -> sample.stack().frames().stream().map(Frame::function).toList())
        .contains(ProfiledThreadTest.class.getName() + ".logarithms");
  }

  @Test
  void samples_haveTheFunctionsSpanAndVersionOfTheirCalculation() {
    try (ProfiledThread thread = new ProfiledThread(reported::add)) {
      thread.run(
          new ServiceIdentity("m", "1", 0), "00000000000000a1", ProfiledThreadTest::logarithms);
      thread.run(
          new ServiceIdentity("m", "2", 0), "00000000000000b2", ProfiledThreadTest::logarithms);
    }

    assertSamples("1", 0xa1);
    assertSamples("2", 0xb2);
  }
}
