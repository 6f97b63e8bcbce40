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
import io.heliograph.base.profile.wire.ProfileException;
import io.heliograph.wire.WireWriter;
import java.nio.ByteBuffer;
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
        ProfileInputs.pyroscopeIngest(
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
    "event=wall;interval=0, STATE_SLEEPING, wall_samples/count a/B.run 1",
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

    assertRejected(file.bytes(), "more than 8,388,608 values");
  }

  private static void assertRejected(byte[] recording, String problem) {
    assertThatThrownBy(() -> ProfileInputs.jfr(recording, ""))
        .isInstanceOf(ProfileException.class)
        .hasMessageContaining(problem);
  }
}
