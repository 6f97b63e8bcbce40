package io.heliograph.analysis.profile;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.math.Quantiles;
import io.heliograph.analysis.AnalysisFixture;
import io.heliograph.api.v1.GetProfileRequest;
import io.heliograph.api.v1.GetProfileResponse;
import io.heliograph.api.v1.ListProfileTypesRequest;
import io.heliograph.api.v1.ListProfileTypesResponse;
import io.heliograph.api.v1.ProfileServiceGrpc;
import io.heliograph.base.profile.Sample;
import io.heliograph.base.profile.Stack;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.QueryFixture;
import io.heliograph.receiver.profile.ProfileInputs;
import io.heliograph.testkit.Rounds;
import io.heliograph.testkit.ThirdPartyData;
import io.opentelemetry.proto.resource.v1.Resource;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A service's hour of samples, drawn from real stacks, in the small pages of a checkpoint each
 * minute. It prints the time of a flame graph. The long form has 600 services, and also ten times
 * the samples.
 */
@Tag("slow")
final class ManyProfilesTest {
  private static final int UPLOAD_SAMPLES = 200;
  private static final int QUERIES = 41;

  private final SplittableRandom random = new SplittableRandom(1);
  private final List<Sample> recorded = new ArrayList<>();

  @Test
  void aFlameGraph_readsOnlyThePagesOfItsService(@TempDir Path directory) throws IOException {
    for (String file :
        List.of(
            "baseline/1",
            "baseline/2",
            "baseline/3",
            "regression/1",
            "regression/2",
            "regression/3")) {
      ProfileInputs.jfr(
              Files.readAllBytes(ThirdPartyData.resolve("data/profiles/java/" + file + ".jfr")),
              "any")
          .stream()
          .filter(profile -> profile.type().name().equals("cpu"))
          .forEach(profile -> recorded.addAll(profile.samples()));
    }
    Map<String, Integer> pods = new TreeMap<>(Map.of("eight", 8, "many", Rounds.of(1, 80)));
    try (QueryFixture server = AnalysisFixture.server(directory)) {
      for (int second = 0; second < 3_600; second += 10) {
        int start = second;
        pods.forEach((service, count) ->
            IntStream.range(0, count)
                .forEach(pod ->
                    upload(
                        server,
                        SentProfiles.resource(service, "pod", "p" + pod),
                        start,
                        UPLOAD_SAMPLES)));
        if (second % 60 == 50) {
          IntStream.range(0, Rounds.of(10, 598))
              .forEach(other -> upload(server, SentProfiles.resource("other" + other), start, 2));
          server.checkpoint();
        }
      }
      server.tick();
      pods.forEach((service, count) -> measure(server, service, 360L * count * UPLOAD_SAMPLES));
      ListProfileTypesRequest all =
          ListProfileTypesRequest.newBuilder().setRange(SentProfiles.range(0, 3_600)).build();
      ListProfileTypesResponse types =
          timed(
              "all types",
              () -> ProfileServiceGrpc.newBlockingStub(server.channel()).listProfileTypes(all));
      assertThat(types.getServicesCount()).isEqualTo(Rounds.of(12, 600));
    }
  }

  /** One stack in 20 is rare: it ends in a function from another stack. */
  private void upload(QueryFixture server, Resource process, int start, int count) {
    List<Sample> samples = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      Sample model = recorded.get(random.nextInt(recorded.size()));
      Stack stack =
          random.nextInt(20) == 0
              ? model.stack().calling(recorded.get(random.nextInt(recorded.size())).stack().leaf())
              : model.stack();
      samples.add(
          new Sample(
              stack,
              model.attributes(),
              random.nextLong(),
              SentProfiles.at(start + 10.0 * i / count),
              SentProfiles.TICK));
    }
    server.send(
        Signal.PROFILES,
        QueryFixture.TENANT,
        SentProfiles.payload(
            List.of(SentProfiles.profile(process, SentProfiles.CPU, start, 10, samples))));
  }

  private static void measure(QueryFixture server, String service, long samples) {
    GetProfileRequest request =
        GetProfileRequest.newBuilder()
            .setSelection(SentProfiles.selection(service, 0, 3_600).setType("cpu"))
            .setStepNanos(30 * SentProfiles.SECOND)
            .build();
    GetProfileResponse response =
        timed(
            samples + " samples",
            () -> ProfileServiceGrpc.newBlockingStub(server.channel()).getProfile(request));

    assertThat(response.getCurrent().getSampleCount()).isEqualTo(samples);
    assertThat(response.getStatistics().getPagesDecoded()).isBetween(1L, 120L);
  }

  /** The CPU time includes compilation and garbage collection. */
  private static <T> T timed(String subject, Supplier<T> query) {
    var system =
        (com.sun.management.OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
    long[] elapsed = new long[QUERIES];
    long[] cpu = new long[QUERIES];
    for (int i = 0; i < QUERIES; i++) {
      cpu[i] = -system.getProcessCpuTime();
      elapsed[i] = -System.nanoTime();
      var _ = query.get();
      elapsed[i] += System.nanoTime();
      cpu[i] += system.getProcessCpuTime();
    }
    System.out.printf(
        "%s: first %.0f ms, with %.0f ms of CPU; median %.0f ms, with %.0f ms of CPU%n",
        subject,
        elapsed[0] / 1e6,
        cpu[0] / 1e6,
        Quantiles.median().compute(elapsed) / 1e6,
        Quantiles.median().compute(cpu) / 1e6);
    return query.get();
  }
}
