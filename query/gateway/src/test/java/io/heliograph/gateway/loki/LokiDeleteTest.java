package io.heliograph.gateway.loki;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.linecorp.armeria.common.QueryParams;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.heliograph.gateway.GatewayFixture;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.Telemetry;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A deletion removes exactly the lines that the same query returns. */
@Timeout(120)
class LokiDeleteTest {

  private static final long START = Telemetry.START_UNIX_NANOS;
  private static final String RANGE = "&start=" + START + "&end=" + (START + 1_000);
  private static final Pattern LINE = Pattern.compile("line \\d+");

  @TempDir static Path directory;

  private static GatewayFixture gateway;
  private static int tenants;

  private final String tenant = "tenant-" + tenants++;

  @BeforeAll
  static void open() {
    gateway = new GatewayFixture(directory);
  }

  @AfterAll
  static void close() {
    gateway.close();
  }

  /** Lines of two services. Some have a host_name that the stream label shadows. */
  @BeforeEach
  void send() {
    for (String service : List.of("shop", "bank")) {
      List<LogRecord> records = new ArrayList<>();
      for (int i = 0; i < 6; i++) {
        int number = i + (service.equals("shop") ? 10 : 20);
        LogRecord.Builder record =
            LogRecord.newBuilder()
                .setTimeUnixNano(START + i)
                .setBody(
                    AnyValue.newBuilder()
                        .setStringValue("line " + number + (i < 2 ? "\ncard 4111" : " Card")));
        if (i % 2 == 0) {
          record.addAttributes(Telemetry.text("host.name", "host-shop"));
          record.addAttributes(Telemetry.text("user.id", i == 0 ? "" : "u" + i));
        }
        records.add(record.build());
      }
      gateway.send(Signal.LOGS, tenant, Telemetry.logs(service, records));
    }
    gateway.tick();
  }

  private HttpRequest.Builder at(String path, String query, String range) {
    return gateway.at(
        "/loki/loki/api/v1/" + path + "?query=" + URLEncoder.encode(query, UTF_8) + range,
        "x-scope-orgid",
        tenant);
  }

  private List<String> lines(String query) throws Exception {
    String response = gateway.send(at("query_range", query, RANGE)).body();
    return LINE.matcher(response).results().map(MatchResult::group).sorted().toList();
  }

  /** Sends the request and runs the stores until the response arrives. */
  private HttpResponse<String> delete(String query, String range) throws Exception {
    return delete(query, range, "");
  }

  private HttpResponse<String> delete(String query, String range, String form) throws Exception {
    FutureTask<HttpResponse<String>> response =
        new FutureTask<>(() ->
            gateway.send(
                at("delete", query, range).POST(HttpRequest.BodyPublishers.ofString(form))));
    Thread.startVirtualThread(response);
    while (!response.isDone()) {
      gateway.tick();
      Thread.onSpinWait();
    }
    return response.get();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{host_name=\"host-shop\"}",
        "{service_name=~\"s.*|bank\", user_id!=\"u2\"} |= \"card\" or \"14\"",
        "{service_name=\"bank\"} != \"card\" !~ \"2[45]\"",
        "{service_name=~\".+\"} |~ \"0.card\" | user_id=\"\" or nothing=\"x\""
      })
  void matching_lines_are_deleted_and_others_stay(String query) throws Exception {
    List<String> others = new ArrayList<>(lines("{}"));
    assertThat(others.removeAll(lines(query))).isTrue();

    HttpResponse<String> response = delete(query, RANGE);

    assertThat(response.statusCode()).as(response.body()).isEqualTo(204);
    assertThat(lines("{}")).isNotEmpty().isEqualTo(others);
  }

  @Test
  void both_ends_of_the_range_are_included() throws Exception {
    var _ = delete("{service_name=\"shop\"}", "&start=" + (START + 1) + "&end=" + (START + 4));

    assertThat(lines("{service_name=\"shop\"}")).containsExactly("line 10", "line 15");
  }

  @Test
  void query_that_has_no_exact_filter_is_rejected() throws Exception {
    LogRecord number =
        LogRecord.newBuilder()
            .setTimeUnixNano(START)
            .setBody(AnyValue.newBuilder().setIntValue(4111))
            .addAttributes(Telemetry.text("user_id", "u2"))
            .build();
    gateway.send(Signal.LOGS, tenant, Telemetry.logs("shop", List.of(number)));
    gateway.tick();

    for (String rest :
        List.of(
            "| json", "| user_id=\"u2\"", "!= \"4111\"", "| a > 1", "| detected_level!=\"x\"")) {
      HttpResponse<String> response = delete("{service_name=\"shop\"} " + rest, RANGE);
      assertThat(response.statusCode()).as(rest).isEqualTo(400);
      assertThat(response.body()).contains("a deletion cannot use");
    }
    assertThat(delete("{job=~\".*\"}", RANGE).body()).contains("matches every stream");
    assertThat(delete("{service_name=\"shop\"}", "").body()).contains("start: missing");
    assertThat(lines("{}")).hasSize(12);
  }

  @Test
  void parameters_that_could_widen_the_deletion_are_rejected() throws Exception {
    String shop = "{service_name=\"shop\"}";
    long seconds = START / 1_000_000_000;
    for (String rest :
        List.of(
            "&start=" + seconds * 1_000,
            "&start=" + seconds * 1_000_000,
            "&start=20261001",
            "&start=20261001120000",
            "&start=-3600",
            "&start=1.5",
            "&start=2026-10-01T12:00:00",
            "&start=0&end=" + seconds * 1_000,
            "&start=0&end=2099100112",
            "&start=0&end=",
            "&start=0&ende=" + (seconds - 1),
            "&start=0&start=" + (seconds + 1))) {
      assertThat(delete(shop, rest).statusCode()).as(rest).isEqualTo(400);
    }
    assertThat(delete(shop + " |= \"\"", RANGE).body()).contains("an empty line filter");
    assertThat(lines("{}")).hasSize(12);
  }

  @ParameterizedTest
  @ValueSource(strings = {"0", "0000000001", "1790856000", "2026-10-01T14:00:00%2B02:00"})
  void unambiguous_start_is_accepted_and_an_end_in_the_form_counts(String start) throws Exception {
    String shop = "{service_name=\"shop\"}";

    HttpResponse<String> response = delete(shop, "&start=" + start, "end=1790856000.000000003");

    assertThat(response.statusCode()).as(response.body()).isEqualTo(204);
    assertThat(lines(shop)).containsExactly("line 14", "line 15");
  }

  @Test
  void random_start_is_rejected_or_is_not_before_2001() {
    Random random = new Random(68);
    String alphabet = "1234567891234567890.-eT:Z";
    int accepted = 0;
    for (int round = 0; round < 5_000; round++) {
      StringBuilder start = new StringBuilder("1");
      random
          .ints(random.nextInt(22), 0, alphabet.length())
          .forEach(i -> start.append(alphabet.charAt(i)));
      QueryParams given = QueryParams.of("query", "{a=\"b\"}", "start", start.toString());
      try {
        assertThat(DeleteParameters.parse(given, Telemetry.START).getRange().getStartUnixNano())
            .as("%s", start)
            .isBetween(1_000_000_000_000_000_000L, START);
        accepted++;
      } catch (StatusRuntimeException e) {
        assertThat(e.getStatus().getCode()).isEqualTo(Status.Code.INVALID_ARGUMENT);
      }
    }
    assertThat(accepted).isPositive();
  }

  @Test
  void gap_in_the_range_does_not_block_a_deletion() throws Exception {
    gateway.gap(START - 2_000, START - 1_000);

    assertThat(delete("{service_name=\"shop\"}", "&start=0&end=" + (START + 4)).statusCode())
        .isEqualTo(204);
    assertThat(lines("{service_name=\"shop\"}")).containsExactly("line 15");
  }
}
