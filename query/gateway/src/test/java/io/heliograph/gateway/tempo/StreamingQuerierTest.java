package io.heliograph.gateway.tempo;

import static io.heliograph.gateway.tempo.TempoFixture.START;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.ImmutableList;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.heliograph.gateway.tempo.tempopb.QueryInstantRequest;
import io.heliograph.gateway.tempo.tempopb.QueryRangeRequest;
import io.heliograph.gateway.tempo.tempopb.SearchRequest;
import io.heliograph.gateway.tempo.tempopb.SearchResponse;
import io.heliograph.gateway.tempo.tempopb.SearchTagValuesRequest;
import io.heliograph.gateway.tempo.tempopb.SearchTagsRequest;
import io.heliograph.gateway.tempo.tempopb.StreamingQuerierGrpc.StreamingQuerierBlockingStub;
import io.heliograph.gateway.tempo.tempopb.TagValue;
import io.heliograph.query.Telemetry;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The requests that Grafana sends when streaming is enabled for the data source. */
class StreamingQuerierTest {

  @TempDir static Path directory;

  private static TempoFixture tempo;
  private static StreamingQuerierBlockingStub querier;

  @BeforeAll
  static void open() {
    tempo = new TempoFixture(directory);
    querier = tempo.stub(StreamingQuerierBlockingStub.class);
  }

  @AfterAll
  static void close() {
    tempo.close();
  }

  /** Grafana's test of the connection. */
  @Test
  void search_returnsAtLeastOneMessage() {
    List<SearchResponse> found =
        ImmutableList.copyOf(
            querier.search(
                SearchRequest.newBuilder()
                    .setQuery("{}")
                    .setStart((int) START)
                    .setEnd((int) START + 60)
                    .setLimit(1)
                    .build()));
    List<SearchResponse> nothing =
        ImmutableList.copyOf(
            querier.search(SearchRequest.newBuilder().setQuery("{ .none = 1 }").build()));

    assertThat(found)
        .singleElement()
        .satisfies(response ->
            assertThat(response.getTraces(0).getTraceID()).isEqualTo(Telemetry.traceIdText(29)));
    assertThat(nothing)
        .singleElement()
        .satisfies(response -> assertThat(response.getTracesList()).isEmpty());
  }

  @Test
  void invalidSearch_isAnInvalidArgument() {
    assertThatThrownBy(
            () -> querier.search(SearchRequest.newBuilder().setQuery("{").build()).next())
        .isInstanceOfSatisfying(
            StatusRuntimeException.class,
            failure ->
                assertThat(failure.getStatus().getCode()).isEqualTo(Status.Code.INVALID_ARGUMENT));
  }

  @Test
  void tagsAndValues_matchTheHttpApi() {
    SearchTagsRequest tags = SearchTagsRequest.newBuilder().setScope("span").build();
    SearchTagValuesRequest.Builder values = SearchTagValuesRequest.newBuilder();

    assertThat(querier.searchTags(tags).next().getTagNamesList()).containsExactly("order.number");
    assertThat(querier.searchTagsV2(tags).next().getScopes(0).getTagsList())
        .containsExactly("order.number");
    assertThat(
            querier
                .searchTagValues(values.setTagName("service.name").build())
                .next()
                .getTagValuesList())
        .containsExactly("gateway", "orders");
    assertThat(
            querier
                .searchTagValuesV2(values.setTagName("resource.service.name").build())
                .next()
                .getTagValuesList())
        .extracting(TagValue::getValue)
        .containsExactly("gateway", "orders");
  }

  @Test
  void series_matchTheHttpApi() {
    long start = Telemetry.START_UNIX_NANOS;
    long end = start + 30_000_000_000L;
    QueryRangeRequest range =
        QueryRangeRequest.newBuilder()
            .setQuery("{} | count_over_time()")
            .setStart(start)
            .setEnd(end)
            .setStep(15_000_000_000L)
            .build();
    QueryInstantRequest instant =
        QueryInstantRequest.newBuilder()
            .setQuery(range.getQuery())
            .setStart(start)
            .setEnd(end)
            .build();

    assertThat(querier.metricsQueryRange(range).next().getSeries(0).getSamplesCount()).isEqualTo(2);
    assertThat(querier.metricsQueryInstant(instant).next().getSeries(0).getValue()).isEqualTo(60);
  }
}
