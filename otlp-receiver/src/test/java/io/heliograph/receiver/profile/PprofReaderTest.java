package io.heliograph.receiver.profile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.primitives.Bytes;
import io.heliograph.base.profile.Frame;
import io.heliograph.base.profile.Profile;
import io.heliograph.base.profile.ProfileType;
import io.heliograph.base.profile.Sample;
import io.heliograph.base.profile.wire.Budget;
import io.heliograph.base.profile.wire.ProfileException;
import io.opentelemetry.proto.common.v1.KeyValue;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PprofReaderTest {
  private static final long START = 1_800_000_000_000_000_000L;

  static PprofFile cpu() {
    PprofFile file =
        new PprofFile("samples/count", "cpu/nanoseconds")
            .period("cpu/nanoseconds", 10)
            .time(START, 1_000);
    long main = file.location("main");
    return file.sample(
            new long[] {file.location("inlined", "work"), main},
            Map.of("span_id", "f00000000000002a", "trace_id", "ab".repeat(16), "route", "/a"),
            3,
            30)
        .sample(new long[] {main}, Map.of(), 0, 0)
        .sample(new long[0], Map.of(), 1, 10);
  }

  private static List<Profile> read(PprofFile file) {
    return Results.logged(ProfileInputs.pprof(file.bytes(), "quotes"));
  }

  @Test
  void cpu_countsOnce_withInlinedFramesAndEmptyStacks_butWithoutZeros() {
    List<Profile> profiles = ProfileInputs.pprof(Results.gzip(cpu().bytes()), "quotes");

    assertThat(Results.lines(profiles))
        .containsExactly("cpu/nanoseconds main;work;inlined 30", "cpu/nanoseconds  10");
    Profile profile = Results.logged(profiles).getFirst();
    assertThat(List.of(profile.startUnixNanos(), profile.durationNanos(), profile.period()))
        .containsExactly(START, 1_000L, 10L);
    assertThat(profile.samples().getFirst().stack().leaf())
        .isEqualTo(new Frame("inlined", "main.go", 7));
    assertThat(Results.texts(profile.origin().resource()))
        .isEqualTo(Map.of("service.name", "quotes"));
  }

  @Test
  void labelsOfASpan_becomeItsLink() {
    Sample sample = read(cpu()).getFirst().samples().getFirst();

    assertThat(sample.spanId()).isEqualTo(0xf00000000000002aL);
    assertThat(Results.texts(sample.attributes())).isEqualTo(Map.of("route", "/a"));
  }

  @Test
  void otherLabels_stay_exceptTheSizeOfAnAllocation() {
    PprofFile file =
        new PprofFile("inuse_space/bytes")
            .sample(new long[0], Map.of("bytes", 64, "shard", 3, "span_id", "not an ID"), 1);

    Sample sample = read(file).getFirst().samples().getFirst();

    assertThat(Results.attributes(sample.attributes()))
        .extracting(KeyValue::getKey)
        .containsExactly("shard", "span_id");
    assertThat(Results.attributes(sample.attributes()).getFirst().getValue().getIntValue())
        .isEqualTo(3);
    assertThat(sample.spanId()).isZero();
  }

  @ParameterizedTest
  @CsvSource({
    "cpu/nanoseconds, cpu/nanoseconds, cpu/nanoseconds f 3, 10",
    "perf_events/ns, perf_events/ns, cpu/nanoseconds f 3, 10",
    "cpu/count, cpu/nanoseconds, cpu/nanoseconds f 30, 10",
    "samples/count, wall/microseconds, wall/nanoseconds f 30000, 10000",
    "wall/milliseconds, cpu/nanoseconds, wall/nanoseconds f 3000000, 0",
    "samples/count, cycles/count, samples/count f 3, 1",
    "perf_events/count, perf_events/count, perf_events/count f 3, 0",
    "allocated_space/By, space/bytes, alloc_space/bytes f 3, 0"
  })
  void types_getOneNameAndUnit(String type, String periodType, String line, long period) {
    List<Profile> profiles = read(new PprofFile(type).period(periodType, 10).sample("f", 3));

    assertThat(Results.lines(profiles)).containsExactly(line);
    assertThat(profiles.getFirst().period()).isEqualTo(period);
  }

  @ParameterizedTest
  @CsvSource({"0, CUMULATIVE", "10, SUM"})
  void allocations_areCumulativeWithoutAnInterval_andMemoryInUseIsAveraged(
      long duration, ProfileType.Aggregation allocations) {
    PprofFile heap =
        new PprofFile("alloc_space/bytes", "inuse_space/bytes")
            .time(START, duration)
            .sample("f", 600, 20);

    assertThat(read(heap))
        .extracting(profile -> profile.type().aggregation())
        .containsExactly(allocations, ProfileType.Aggregation.AVERAGE);
  }

  @Test
  void emptySnapshot_isKept_becauseItLowersTheAverage() {
    assertThat(read(new PprofFile("alloc_space/bytes", "inuse_space/bytes").sample("f", 0, 0)))
        .extracting(profile -> profile.type().name())
        .containsExactly("inuse_space");
  }

  @Test
  void nativeFrameWithoutAName_hasItsFileAndOffset_inEveryProcess() {
    PprofFile file = new PprofFile("cpu/nanoseconds");
    file.sample(new long[] {file.address("/lib/libc.so.6", 0x7000, 0x1000, 0x7a2b)}, Map.of(), 1)
        .sample(new long[] {file.address("/lib/libc.so.6", 0x9000, 0x1000, 0x9a2b)}, Map.of(), 2)
        .sample(new long[] {file.address("", 0, 0, 0x1234)}, Map.of(), 4);

    assertThat(Results.self(read(file), "cpu"))
        .isEqualTo(Map.of("libc.so.6+0x1a2b", 3L, "[unknown]", 4L));
  }

  @ParameterizedTest
  @CsvSource({
    "shop/Gateway$$Lambda.0x0000000010111a88.handle, shop/Gateway$$Lambda.handle",
    "shop.Gateway$$Lambda$17/0x00007f1000c01a00.run, shop.Gateway$$Lambda.run",
    "shop/Gateway$$Lambda$17.1831932724.run, shop/Gateway$$Lambda.run",
    "shop/Gateway$$Lambda+0x00007f10.204349222.add, shop/Gateway$$Lambda.add",
    "java/lang/invoke/LambdaForm$DMH.0x00007f10.invokeStatic, java/lang/invoke/LambdaForm$DMH.invokeStatic",
    "java/lang/String$$StringConcat/0x00007f10.concat, java/lang/String$$StringConcat.concat",
    "shop/Book$$anon$1.apply, shop/Book$$anon$1.apply",
    "libc.so+0x00007f10, libc.so+0x00007f10",
    "shop/Gateway.lambda$main$0, shop/Gateway.lambda$main$0",
    "_ZN4book6updateEv, book::update"
  })
  void functionNames_areTheSameInEveryProcess(String sent, String stable) {
    assertThat(Results.top(read(new PprofFile("cpu/nanoseconds").sample(sent, 1)), "cpu").getKey())
        .isIn(stable, stable + "()");
  }

  @Test
  void veryLongName_isShortened() {
    assertThat(
            Results.top(read(new PprofFile("cpu/ns").sample("x".repeat(100_000), 1)), "cpu")
                .getKey())
        .hasSize(FunctionNames.LENGTH_MAX)
        .endsWith("x...");
  }

  @Test
  void demangledNames_countAgainstTheBudget() {
    PprofFile file = new PprofFile("cpu/ns");
    for (int i = 100; i < 500; i++) {
      file.sample(
          "_Z4f" + i + "St4pairIiiES_IS0_S0_ES_IS1_S1_ES_IS2_S2_ES_IS3_S3_ES_IS4_S4_ES5_", 1);
    }
    AtomicLong reservedBytes = new AtomicLong();

    ProfileInputs.pyroscopeIngest(
        Budget.ofRequest(reservedBytes::addAndGet),
        Map.of("name", "pricer", "format", "pprof"),
        "application/octet-stream",
        file.bytes());

    assertThat(reservedBytes).hasValueGreaterThan(400 * 3_000L);
  }

  @Test
  void malformedFiles_sayWhatIsWrong() {
    assertRejected(new PprofFile().bytes(), "no sample type");
    assertRejected(new PprofFile("cpu/ns").sample("f", 1, 2).bytes(), "2 values (expected: 1");
    assertRejected(new PprofFile("cpu/ns").sample("f", -1).bytes(), "negative value -1");
    assertRejected(new PprofFile("cpu/s").sample("f", Long.MAX_VALUE / 2).bytes(), "too large");
    assertRejected(
        new PprofFile("cpu/ns").sample("f", Long.MAX_VALUE).sample("g", 1).bytes(),
        "exceeds 63 bits");
    assertRejected(
        new PprofFile("cpu/ns").sample(new long[] {5}, Map.of(), 1).bytes(),
        "location 5 does not exist");
    assertRejected(Arrays.copyOf(Results.gzip(cpu().bytes()), 40), "gzip data is corrupt");
  }

  private static void assertRejected(byte[] file, String problem) {
    assertThatThrownBy(() -> ProfileInputs.pprof(file, ""))
        .isInstanceOfSatisfying(ProfileException.class, e -> assertThat(e.isTooLarge()).isFalse())
        .hasMessageStartingWith("cannot read pprof: ")
        .hasMessageContaining(problem);
  }

  @Test
  void fileOfGperftools_isRejectedWithAdvice() {
    byte[] header = {0, 0, 0, 0, 0, 0, 0, 0, 3, 0, 0, 0, 0, 0, 0, 0};

    assertThatThrownBy(() -> ProfileInputs.pprof(header, ""))
        .hasMessageContainingAll("malformed protobuf", "pprof -proto");
  }

  @Test
  void smallFileWithMillionsOfFrames_isTooLarge() {
    PprofFile file = new PprofFile("cpu/ns");
    long[] stack = new long[1_000];
    Arrays.fill(stack, file.location(Collections.nCopies(1_000, "f").toArray(String[]::new)));

    assertTooLarge(file.sample(stack, Map.of(), 1).bytes(), "524,288 distinct call paths");
  }

  @Test
  void gzipThatExpandsTooFar_isTooLarge() {
    byte[] member = Results.gzip(new byte[1 << 20]);

    assertTooLarge(
        Bytes.concat(Collections.nCopies(65, member).toArray(byte[][]::new)),
        "bytes after decompression");
  }

  private static void assertTooLarge(byte[] file, String limit) {
    assertThatThrownBy(() -> ProfileInputs.pprof(file, ""))
        .isInstanceOfSatisfying(ProfileException.class, e -> assertThat(e.isTooLarge()).isTrue())
        .hasMessageContaining(limit);
  }
}
