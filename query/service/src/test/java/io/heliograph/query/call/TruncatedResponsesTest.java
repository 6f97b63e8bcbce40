package io.heliograph.query.call;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.api.text.TruncatedResult;
import io.heliograph.api.v1.ExplainRequest;
import io.heliograph.api.v1.ExplainResponse;
import io.heliograph.api.v1.QueryStatistics;
import io.heliograph.api.v1.WarningKind;
import java.util.List;
import org.junit.jupiter.api.Test;

class TruncatedResponsesTest {

  private static QueryStatistics finishSampled(QueryStatistics.Builder statistics) {
    ExplainResponse response =
        ExplainResponse.newBuilder()
            .setStatistics(ApiConversions.sampledIf(true, statistics.build()))
            .build();
    return TruncatedResponses.finish(ExplainRequest.getDefaultInstance(), response, List.of())
        .getStatistics();
  }

  @Test
  void sampleThatALimitStopped_isTruncated() {
    QueryStatistics found =
        finishSampled(
            QueryStatistics.newBuilder()
                .addWarnings("time limit")
                .putWarningKinds("time limit", WarningKind.WARNING_KIND_QUERY_LIMIT));

    assertThat(TruncatedResult.isTruncated(found)).isTrue();
    assertThat(TruncatedResult.coverage(found))
        .contains("no part of the time range was read completely");
  }

  @Test
  void completeSample_keepsItsEstimate_andGetsNoWarning() {
    QueryStatistics found = finishSampled(QueryStatistics.newBuilder().setComplete(true));

    assertThat(found.hasEstimate()).isTrue();
    assertThat(TruncatedResult.warnings(found)).isEmpty();
  }
}
