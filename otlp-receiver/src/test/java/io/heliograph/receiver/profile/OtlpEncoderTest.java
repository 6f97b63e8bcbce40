package io.heliograph.receiver.profile;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.profile.OtlpEncoder;
import io.heliograph.base.profile.Profile;
import io.heliograph.base.profile.ProfileType;
import io.opentelemetry.proto.profiles.v1development.ProfilesData;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class OtlpEncoderTest {
  /** Everything about each sample, or about a profile without samples. */
  private static List<String> describe(List<Profile> profiles) {
    List<String> lines = new ArrayList<>();
    for (Profile one : profiles) {
      String head =
          List.of(one.origin(), one.type(), one.startUnixNanos(), one.durationNanos(), one.period())
              .toString();
      if (one.samples().isEmpty()) {
        lines.add(head);
      }
      one.samples()
          .forEach(sample ->
              lines.add(
                  head
                      + List.of(
                          sample.stack().frames(),
                          Results.attributes(sample.attributes()),
                          sample.spanId(),
                          sample.unixNanos(),
                          sample.value())));
    }
    return lines;
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 300, 1 << 20})
  void messagesOfAnySize_translateToTheSameProfiles(int sizeBytes) throws IOException {
    PprofFile cpu = new PprofFile("cpu/nanoseconds").period("cpu/nanoseconds", 10).time(5, 6);
    long[] stack = {
      cpu.location("inlined", "work"), cpu.address("/lib/libc.so", 16, 0, 32), cpu.location("main")
    };
    cpu.sample(stack, Map.of("span_id", "ff00000000000001", "thread", "a", "shard", 3), 10)
        .sample(new long[0], Map.of(), 20);
    List<Profile> profiles = new ArrayList<>(ProfileInputs.pprof(cpu.bytes(), "api"));
    // Running totals that have a duration, and sums that have none, would be translated otherwise.
    byte[] heap =
        new PprofFile("alloc_space/bytes", "inuse_space/bytes")
            .time(7, 0)
            .sample("new", 600, 0)
            .bytes();
    Profile totals = ProfileInputs.pprof(heap, "heap").getFirst();
    profiles.addAll(ProfileInputs.pprof(heap, "heap"));
    profiles.add(new Profile(totals.origin(), totals.type(), 8, 9, 0, totals.samples()));
    profiles.add(
        new Profile(
            totals.origin(),
            totals.type().with(ProfileType.Aggregation.SUM),
            8,
            0,
            0,
            totals.samples()));

    List<OtlpEncoder.Batch> batches = new ArrayList<>();
    OtlpEncoder.encode(profiles, sizeBytes, batches::add);

    List<Profile> copy = new ArrayList<>();
    for (OtlpEncoder.Batch batch : batches) {
      ProfilesData parsed = ProfilesData.parseFrom(batch.otlp().unsafeArray());
      assertThat(parsed.toString()).as("unknown fields").doesNotContainPattern("(?m)^ *\\d+[: ]");
      copy.addAll(ProfileInputs.otlp(parsed.toByteArray(), ""));
    }
    assertThat(describe(copy)).hasSize(6).isEqualTo(describe(profiles));
    assertThat(batches.stream().mapToLong(batch -> batch.times().getCount()).sum()).isEqualTo(6);
    assertThat(batches.size() == 1).isEqualTo(sizeBytes > 300);
  }
}
