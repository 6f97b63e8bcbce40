package io.heliograph.cli.transfer;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.github.luben.zstd.Zstd;
import com.google.common.primitives.Bytes;
import com.google.common.primitives.Ints;
import com.google.protobuf.ByteString;
import io.opentelemetry.proto.logs.v1.LogsData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A fault in a file of the Collector costs at most one message, and is reported once. */
class OtlpFileTest {

  @TempDir Path directory;

  private final List<String> faults = new ArrayList<>();

  /** A message with one record, in whose body {@code ~} stands for an invalid byte. */
  private static byte[] message(String format, String body) {
    LogsData.Builder data = LogsData.newBuilder();
    data.addResourceLogsBuilder()
        .addScopeLogsBuilder()
        .addLogRecordsBuilder()
        .getBodyBuilder()
        .setStringValue(body);
    ByteString proto = data.build().toByteString();
    byte[] valid = format.startsWith("json") ? Signal.LOGS.jsonLine(proto) : proto.toByteArray();
    byte[] bytes = new String(valid, ISO_8859_1).replace('~', '\u00ff').getBytes(ISO_8859_1);
    bytes = format.endsWith("zstd") ? Zstd.compress(bytes) : bytes;
    return format.equals("json") ? bytes : Bytes.concat(Ints.toByteArray(bytes.length), bytes);
  }

  private List<String> bodies(byte[]... parts) throws IOException {
    faults.clear();
    List<String> bodies = new ArrayList<>();
    Path path = Files.write(directory.resolve("data"), Bytes.concat(parts));
    try (OtlpFile file = new OtlpFile(path, Optional.empty(), faults::add)) {
      for (var next = file.next(); next.isPresent(); next = file.next()) {
        LogsData.parseFrom(next.get().bytes())
            .getResourceLogsList()
            .forEach(
                one -> bodies.add(one.getScopeLogs(0).getLogRecords(0).getBody().getStringValue()));
      }
    }
    return bodies;
  }

  @ParameterizedTest
  @ValueSource(strings = {"json", "json-zstd", "proto", "proto-zstd"})
  void invalidUtf8_isReplaced(String format) throws IOException {
    byte[] first = message(format, "a");
    assertThat(bodies(first, message(format, "b~c"))).containsExactly("a", "b\uFFFDc");
    String place = format.equals("json") ? "line 2" : "byte " + first.length;
    assertThat(faults)
        .singleElement()
        .asString()
        .endsWith("data, message 2, " + place + ": replaced invalid UTF-8 in a string");
  }

  @ParameterizedTest
  @ValueSource(strings = {"json", "json-zstd", "proto", "proto-zstd"})
  void cutMessageAndNuls_areSkipped(String format) throws IOException {
    byte[] first = message(format, "a");
    byte[] large = message(format, "x".repeat(70_000));
    for (int length = 1; length < first.length - 1; length++) {
      byte[] cut = Arrays.copyOf(first, length);
      assertThat(bodies(first, cut)).containsExactly("a");
      assertThat(faults).hasSize(1);
      // Four NULs are an empty message.
      byte[] nuls = new byte[length == 4 ? 100_000 : length];
      assertThat(bodies(nuls, large, first, nuls, first)).as("%d NULs", length).hasSize(3);
      assertThat(faults).hasSize(2);
    }
    assertThat(bodies(Arrays.copyOf(first, 9), first, first)).containsExactly("a", "a");
    assertThat(faults).hasSize(1);
  }

  @Test
  void json_asEditorsSaveIt_isRead_andUnknownMembersAreReported() throws IOException {
    String pretty =
        new String(message("json", "}ü\""), UTF_8)
            .replace("[{", "[\r\n{")
            .replace("{\"resourceLogs", "{\n  \"resourceLogs");
    assertThat(bodies(("\uFEFF" + pretty + "\n{}\n" + pretty).getBytes(UTF_8))).hasSize(2);
    assertThat(bodies(pretty.getBytes(UTF_16))).containsExactly("}ü\"");
    assertThat(faults).isEmpty();
    assertThat(bodies(pretty.replace("\"body\"", "\"new\":[{}],\"body\"").getBytes(UTF_8)))
        .hasSize(1);
    assertThat(faults).singleElement().asString().endsWith("omitted the unknown member new");
    assertThat(bodies(pretty.replace("\"body\"", "\"traceId\":\"-\",\"body\"").getBytes(UTF_8)))
        .hasSize(1);
    assertThat(faults).singleElement().asString().endsWith("omitted the invalid value of traceId");
  }
}
