package io.heliograph.gateway.jaeger;

import com.google.protobuf.ListValue;
import com.google.protobuf.Message;
import com.google.protobuf.Struct;
import com.google.protobuf.util.JsonFormat;
import io.heliograph.testkit.ThirdPartyData;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The data of Jaeger's own tests, from the third-party data. */
final class UpstreamFixtures {

  private static final Pattern ID =
      Pattern.compile("\"(traceId|spanId|parentSpanId)\"\\s*:\\s*\"([0-9a-f]*)\"");

  private final Path directory;

  private UpstreamFixtures(Path directory) {
    this.directory = directory;
  }

  /** Skips the test if there is no such directory. */
  static UpstreamFixtures find() {
    Path directory = ThirdPartyData.resolve("conformance/jaeger");
    return new UpstreamFixtures(directory);
  }

  /** Keyed by the names that the queries use. */
  Map<String, TracesData> traces() throws IOException {
    Map<String, TracesData> traces = new TreeMap<>();
    try (Stream<Path> files = Files.list(directory.resolve("traces"))) {
      for (Path file : files.toList()) {
        String name = file.getFileName().toString().replace(".json", "");
        traces.put(name, otlp(Files.readString(file)));
      }
    }
    return traces;
  }

  List<Struct> queries() throws IOException {
    ListValue.Builder queries = ListValue.newBuilder();
    JsonFormat.parser().merge(Files.readString(directory.resolve("queries.json")), queries);
    return queries.getValuesList().stream().map(query -> query.getStructValue()).toList();
  }

  /** The {@code api_v3} responses, by method. */
  Struct response(String call) throws IOException {
    return json(Files.readString(directory.resolve("apiv3/" + call + ".json")));
  }

  static Struct json(String text) throws IOException {
    Struct.Builder json = Struct.newBuilder();
    JsonFormat.parser().merge(text, json);
    return json.build();
  }

  /** Reads OTLP's JSON by way of protobuf's, which has IDs in base 64. */
  static TracesData otlp(String json) throws IOException {
    TracesData.Builder traces = TracesData.newBuilder();
    read(
        ID.matcher(json)
            .replaceAll(id ->
                "\"%s\":\"%s\""
                    .formatted(
                        id.group(1),
                        Base64.getEncoder().encodeToString(HexFormat.of().parseHex(id.group(2))))),
        traces);
    return traces.build();
  }

  private static void read(String json, Message.Builder into) throws IOException {
    JsonFormat.parser().merge(json, into);
  }
}
