package io.heliograph.receiver.profile;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.Splitter;
import com.google.common.primitives.Bytes;
import io.heliograph.base.profile.Frame;
import io.heliograph.base.profile.Profile;
import io.heliograph.base.profile.RequestEncoder;
import io.heliograph.base.profile.Sample;
import io.heliograph.base.profile.wire.Budget;
import io.heliograph.base.profile.wire.Limit;
import io.heliograph.base.profile.wire.ProfileException;
import io.heliograph.wire.WireWriter;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class JfrReaderTest {
  private static final String EXECUTION = "jdk.ExecutionSample";

  private final JfrFile file = new JfrFile();
  private final long trace = file.trace("a/B:run:()V");

  static byte[] example() {
    JfrFile file =
        new JfrFile()
            .setting("event", "itimer")
            .setting("interval", "20")
            .event("jdk.InitialSystemProperty", "password", "hunter2");
    long trace =
        file.trace(
            "libjvm.so:JVM_Clone:()L;",
            "shop/Risk:stressLoss:()V",
            "shop/Gateway$$Lambda.0x0000000010111a88:handle:()V");
    return file.sample(EXECUTION, trace, "STATE_DEFAULT")
        .sample(EXECUTION, 0, "STATE_DEFAULT")
        .bytes();
  }

  /** The strings 1 to 3, and the context 5 with the label of the strings 2 and 3. */
  static byte[] labels() {
    WireWriter out = new WireWriter();
    List<String> strings = List.of("POST /orders", "desk", "rates");
    for (int i = 0; i < strings.size(); i++) {
      out.begin(PprofFile.message(2))
          .varint(PprofFile.number(1), i + 1)
          .string(PprofFile.message(2), strings.get(i))
          .end();
    }
    out.begin(PprofFile.message(1))
        .varint(PprofFile.number(1), 5)
        .begin(PprofFile.message(2))
        .begin(PprofFile.message(1));
    return out.varint(PprofFile.number(1), 2)
        .varint(PprofFile.number(2), 3)
        .end()
        .end()
        .end()
        .toByteArray();
  }

  private List<String> lines() {
    return Results.lines(ProfileInputs.jfr(file.bytes(), ""));
  }

  @Test
  void pushedRecording_hasStacksTimesLinksAndLabels() {
    byte[] form =
        PyroscopeTest.form(
            Map.of("jfr", Results.gzip(example()), "labels", Results.gzip(labels())));

    List<Profile> profiles =
        Results.pyroscopeIngest(
            Map.of("name", "gateway", "format", "jfr"), PyroscopeTest.FORM, form);

    assertThat(Results.lines(profiles))
        .containsExactly(
            "cpu/nanoseconds shop/Gateway$$Lambda.handle;shop/Risk.stressLoss;JVM_Clone 20",
            "cpu/nanoseconds  20");
    Profile profile = Results.logged(profiles).getFirst();
    Sample sample = profile.samples().getFirst();
    assertThat(
            List.of(
                profile.startUnixNanos(),
                profile.durationNanos(),
                sample.unixNanos(),
                sample.spanId()))
        .containsExactly(JfrFile.START, 1_000L, JfrFile.START + 100, -2L);
    assertThat(sample.stack().leaf()).isEqualTo(new Frame("JVM_Clone", "libjvm.so", 12));
    assertThat(Results.texts(sample.attributes()))
        .isEqualTo(Map.of("desk", "rates", "span_name", "POST /orders", "thread.name", "worker-1"));
  }

  @Test
  void systemProperties_areNotKept() {
    assertThat(new String(example(), ISO_8859_1)).contains("hunter2");
    assertThat(new String(RequestEncoder.encode(ProfileInputs.jfr(example(), "")), ISO_8859_1))
        .contains("stressLoss")
        .doesNotContain("hunter2");
  }

  @ParameterizedTest
  @CsvSource({
    "event=cpu;interval=0, STATE_DEFAULT, cpu/nanoseconds a/B.run 10000000",
    "event=wall;interval=50, STATE_SLEEPING, wall/nanoseconds a/B.run 50",
    "event=wall;interval=0, STATE_SLEEPING, wall/nanoseconds a/B.run 50000000",
    "event=cpu;interval=10;wall=0, STATE_SLEEPING, wall/nanoseconds a/B.run 50000000",
    "event=cpu;interval=10;wall=70, STATE_DEFAULT, cpu/nanoseconds a/B.run 10",
    "event=cpu;interval=10;wall=70, STATE_RUNNABLE, wall/nanoseconds a/B.run 70",
    "event=cache-misses;interval=1000, STATE_DEFAULT, samples/count a/B.run 1",
    "period=20 ms, STATE_RUNNABLE, cpu/nanoseconds a/B.run 20000000",
    "period=everyChunk, STATE_RUNNABLE, samples/count a/B.run 1"
  })
  void executionSample_hasTheValueThatItsSettingsState(String settings, String state, String line) {
    file.sample(EXECUTION, trace, state);
    Splitter.on(';').withKeyValueSeparator('=').split(settings).forEach(file::setting);

    assertThat(lines()).containsExactly(line);
  }

  private ProfileInputs.Result upload(String name, String sampleRate) {
    return ProfileInputs.pyroscopeIngest(
        Budget.ofRequest(),
        Map.of("name", name, "format", "jfr", "sampleRate", sampleRate),
        "",
        file.bytes());
  }

  @Test
  void rateOfTheRequest_appliesOnlyIfTheRecordingStatesNone() {
    file.sample(EXECUTION, trace, "");

    assertThat(Results.total(upload("app", "100").profiles(), "cpu")).isEqualTo(10_000_000);
    assertThat(
            Results.total(
                upload("app{process.runtime.version=1.8.0_452}", "100").profiles(), "cpu"))
        .isEqualTo(1_000_000);
    assertThat(Results.lines(upload("app", "0").profiles()))
        .containsExactly("samples/count a/B.run 1");
    assertThatThrownBy(() -> upload("app", "fast")).hasMessageContaining("parameter sampleRate");

    file.setting("period", "20 ms");
    assertThat(Results.total(upload("app", "100").profiles(), "cpu")).isEqualTo(20_000_000);
  }

  @Test
  void wallClockAlone_givesTheCpuTimeOfRunningThreads() {
    file.setting("event", "wall")
        .setting("interval", "50")
        .sample(EXECUTION, trace, "STATE_RUNNABLE")
        .sample(EXECUTION, trace, "STATE_SLEEPING");

    assertThat(lines())
        .containsExactly(
            "wall/nanoseconds a/B.run 50",
            "wall/nanoseconds a/B.run 50",
            "cpu/nanoseconds a/B.run 50");
  }

  @Test
  void nativeMemoryNativeLocksAndLiveObjects_areStored() {
    file.sample("profiler.Malloc", trace, 64)
        .sample("profiler.NativeLock", trace, 80)
        .sample("profiler.LiveObject", trace, 24);

    assertThat(lines())
        .containsExactly(
            "malloc_objects/count a/B.run 1",
            "malloc_space/bytes a/B.run 64",
            "mutex_count/count a/B.run 1",
            "mutex_duration/nanoseconds a/B.run 40",
            "live_objects/count a/B.run 1",
            "live_space/bytes a/B.run 24");
  }

  @Test
  void otherEventsWithStacks_areNamed_andAnErrorIfNothingElseIsStored() {
    assertThat(upload("idle", "").warning()).isEmpty();
    file.sample("jdk.SocketRead", 0).event("jdk.InitialSystemProperty", "a", "b");
    assertThat(upload("idle", "").warning()).isEmpty();

    file.sample("jdk.SocketRead", trace);
    assertRejected(file.bytes(), "no samples were stored; events were dropped");

    file.sample(EXECUTION, trace, "");
    assertThat(upload("app", "").warning()).endsWith("no profile type: jdk.SocketRead");
  }

  /** The second sample weighs 10. Tick 110 is at the start of the chunk, and 2,090 at its end. */
  @ParameterizedTest
  @CsvSource({
    "110, 2000, 2007, 17, true",
    "110, 2010, 2007, 10, true",
    "110, 2000, 7, 17, false",
    "2090, 517, 507, 517, false",
    "2090, 2017, 2007, 10, true"
  })
  void firstAllocationSample_losesTheBytesFromBeforeTheRecording(
      long tick, long allocated, long weight, long total, boolean hasWarning) {
    file.allocated(tick, allocated)
        .sample(JfrAllocations.SAMPLE, trace, weight)
        .sample(JfrAllocations.SAMPLE, trace, 10);

    ProfileInputs.Result result = upload("app", "");

    assertThat(Results.total(result.profiles(), "alloc_space")).isEqualTo(total);
    assertThat(result.warning().contains("before the recording")).isEqualTo(hasWarning);
  }

  @Test
  void valuesThatTakeBytes_doNotCountAgainstTheLimit() {
    Object[] values = new Object[1_001];
    Arrays.fill(values, 0);
    values[0] = 1_000;
    file.type("Numbers all:[long").constant("Numbers", values);
    Budget nearlySpent = Budget.ofRequest();
    nearlySpent.spend(Limit.VALUES, Limit.VALUES.max() - 500L);

    assertThat(
            ProfileInputs.pyroscopeIngest(
                    nearlySpent,
                    Map.of("name", "app", "format", "jfr"),
                    "",
                    file.sample(EXECUTION, trace, "").bytes())
                .profiles())
        .hasSize(1);
  }

  @Test
  void twoSamplersOfTheJdk_countTheirWorkOnce() {
    file.setting("period", "20 ms")
        .sample(EXECUTION, trace, "")
        .sample("jdk.CPUTimeSample", trace, 9)
        .sample("jdk.ObjectAllocationInNewTLAB", trace, 16, 512)
        .sample("jdk.ObjectAllocationSample", trace, 700);

    assertThat(lines())
        .containsExactly(
            "samples/count a/B.run 1",
            "cpu/nanoseconds a/B.run 9",
            "alloc_space/bytes a/B.run 700");
  }

  @Test
  void allocationsWaitsAndBatchesOfWallSamples_haveTheirWeights() {
    file.setting("wall", "70")
        .sample("profiler.WallClockSample", trace, 3)
        .sample("jdk.ObjectAllocationInNewTLAB", trace, 16, 512)
        .sample("jdk.ObjectAllocationOutsideTLAB", trace, 9_000)
        .sample("jdk.JavaMonitorEnter", trace, 80)
        .sample("jdk.ThreadPark", trace, 60);

    assertThat(lines())
        .containsExactly(
            "wall/nanoseconds a/B.run 210",
            "alloc_space/bytes a/B.run 512",
            "alloc_space/bytes a/B.run 9000",
            "mutex_count/count a/B.run 1",
            "mutex_duration/nanoseconds a/B.run 40",
            "block_count/count a/B.run 1",
            "block_duration/nanoseconds a/B.run 30");
  }

  @Test
  void laterChunk_hasItsOwnConstants_andTheEarlierSettings() {
    byte[] two = Bytes.concat(example(), file.sample(EXECUTION, trace, "").bytes());

    assertThat(Results.lines(ProfileInputs.jfr(two, "")))
        .hasSize(3)
        .endsWith("cpu/nanoseconds a/B.run 20");
  }

  @Test
  void malformedFiles_sayWhatIsWrong() {
    byte[] hugeChunk = example();
    ByteBuffer.wrap(hugeChunk).putLong(8, 2_000_000_000);
    byte[] oldVersion = example();
    oldVersion[5] = 1;
    byte[] emptyEvent = example();
    emptyEvent[68] = 0;
    file.type("Loop next:Loop").constant("Loop");

    assertRejected(new byte[0], "no chunk begins at byte 0");
    assertRejected(hugeChunk, "truncated or unfinished");
    assertRejected(oldVersion, "unsupported version 1.1");
    assertRejected(emptyEvent, "invalid size 0");
    assertRejected(file.bytes(), "nested too deeply");
  }

  @Test
  void typesThatExpandWithoutTakingBytes_areTooLarge() {
    file.type("T0");
    for (int level = 1; level <= 12; level++) {
      file.type("T" + level + (" x:T" + (level - 1)).repeat(10));
    }
    file.constant("T12");

    assertThatThrownBy(this::lines)
        .isInstanceOf(ProfileException.class)
        .hasMessageContainingAll("more than 8,388,608 values", "jfr disassemble");
  }

  private static void assertRejected(byte[] recording, String problem) {
    assertThatThrownBy(() -> ProfileInputs.jfr(recording, ""))
        .isInstanceOf(ProfileException.class)
        .hasMessageContaining(problem);
  }
}
