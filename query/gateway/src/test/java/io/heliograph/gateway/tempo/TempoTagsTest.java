package io.heliograph.gateway.tempo;

import static io.heliograph.gateway.tempo.TempoFixture.START;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.heliograph.gateway.tempo.tempopb.SearchTagValuesResponse;
import io.heliograph.gateway.tempo.tempopb.SearchTagValuesV2Response;
import io.heliograph.gateway.tempo.tempopb.SearchTagsResponse;
import io.heliograph.gateway.tempo.tempopb.SearchTagsV2Response;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.Telemetry;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The tag requests behind Grafana's query autocompletion. */
class TempoTagsTest {

  @TempDir static Path directory;

  private static TempoFixture tempo;

  @BeforeAll
  static void open() {
    tempo = new TempoFixture(directory);
  }

  @AfterAll
  static void close() {
    tempo.close();
  }

  private static List<String> scopes(String parameters) throws Exception {
    return tempo
        .read("/api/v2/search/tags" + parameters, SearchTagsV2Response.newBuilder())
        .getScopesList()
        .stream()
        .map(scope -> scope.getName() + " " + String.join(" ", scope.getTagsList()))
        .toList();
  }

  @Test
  void tags_areListedByScope() throws Exception {
    assertThat(scopes("?limit=2"))
        .containsExactly(
            "resource host.name service.instance.id",
            "span order.number",
            "intrinsic duration event:name");
    assertThat(scopes("?scope=span")).containsExactly("span order.number");
    assertThat(scopes("?scope=intrinsic").getFirst())
        .contains(" name ", " span:name ", " rootServiceName ", " trace:rootService")
        .doesNotContain("nestedSet");
  }

  @Test
  void tags_areThoseOfMatchingSpansInRange() throws Exception {
    assertThat(scopes("?scope=span&q=%7B+resource.service.name+%3D+%22gateway%22+%26%26+span."))
        .isEmpty();
    assertThat(scopes("?scope=span&start=" + (START + 40) + "&end=" + (START + 50))).isEmpty();
    assertThat(TempoFixture.text(tempo.get("/api/v2/search/tags?scope=nowhere")))
        .startsWith("scope: 'nowhere' (expected: resource, ");
  }

  @Test
  void tagsWithoutScopes_haveNoFieldsUnlessRequested() throws Exception {
    SearchTagsResponse.Builder all =
        tempo.read("/api/search/tags", SearchTagsResponse.newBuilder());
    SearchTagsResponse.Builder intrinsic =
        tempo.read("/api/search/tags?scope=intrinsic", SearchTagsResponse.newBuilder());

    assertThat(all.getTagNamesList())
        .containsExactly("host.name", "service.instance.id", "service.name", "order.number");
    assertThat(intrinsic.getTagNamesList()).contains("kind", "span:kind");
  }

  @ParameterizedTest
  @CsvSource({
    "resource.service.name, string gateway string orders",
    ".service.name, string gateway string orders",
    "service.name, string gateway string orders",
    "resource.service.name?q=%7B+status+%3D+error+%26%26+name+%3D, string orders",
    "resource.service.name?q=%7B%7D+%7C+%7C+%3E%3E%29, string gateway string orders",
    "resource.service.name?limit=1, string gateway",
    "span.order.number?limit=2, int 0 int 1",
    "span.service.name, ''",
    "span%3Aname, string GET /orders string place",
    "span%253Aname, string GET /orders string place",
    "span.%2522order.number%2522?limit=1, int 0",
    "status, keyword unset keyword ok keyword error",
    "rootServiceName, string gateway",
    "trace:rootName, string GET /orders",
    "instrumentation%3Aname, string trading",
    "duration, ''"
  })
  void values_haveTheirTypes(String tag, String values) throws Exception {
    String[] parts = tag.split("\\?", 2);
    String path =
        "/api/v2/search/tag/" + parts[0] + "/values" + (parts.length == 2 ? "?" + parts[1] : "");

    List<String> found =
        tempo.read(path, SearchTagValuesV2Response.newBuilder()).getTagValuesList().stream()
            .map(value -> value.getType() + " " + value.getValue())
            .toList();

    assertThat(String.join(" ", found)).isEqualTo(values);
  }

  @ParameterizedTest
  @CsvSource({
    "service.name, gateway orders",
    "status.code, unset ok error",
    "root.service.name, gateway",
    "none, ''"
  })
  void valuesOfPlainTags_areStrings(String tag, String values) throws Exception {
    SearchTagValuesResponse.Builder found =
        tempo.read("/api/search/tag/" + tag + "/values", SearchTagValuesResponse.newBuilder());

    assertThat(String.join(" ", found.getTagValuesList())).isEqualTo(values);
  }

  @Test
  void shortenedListOfValues_isMarkedIncomplete() throws Exception {
    TracesData.Builder traces = TracesData.newBuilder();
    var spans = traces.addResourceSpansBuilder().addScopeSpansBuilder();
    for (int i = 1; i <= 1_001; i++) {
      spans
          .addSpansBuilder()
          .setTraceId(ByteString.copyFromUtf8("%16d".formatted(i)))
          .setSpanId(ByteString.copyFromUtf8("%8d".formatted(i)))
          .setName("operation " + i)
          .setStartTimeUnixNano(Telemetry.START_UNIX_NANOS)
          .setEndTimeUnixNano(Telemetry.START_UNIX_NANOS + 1);
    }
    tempo.send(Signal.TRACES, "wide", traces.build());
    tempo.tick();

    for (String tag : List.of("name", "rootName", "rootServiceName")) {
      String path = "/api/v2/search/tag/" + tag + "/values";
      assertThat(tempo.get(path, "x-scope-orgid", "wide").headers().map())
          .containsKey("x-heliograph-incomplete");
      assertThat(tempo.get(path).headers().map()).doesNotContainKey("x-heliograph-incomplete");
    }
  }
}
