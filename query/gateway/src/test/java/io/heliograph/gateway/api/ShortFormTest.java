package io.heliograph.gateway.api;

import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.google.protobuf.TextFormat;
import io.heliograph.api.v1.GetHostRequest;
import io.heliograph.api.v1.HttpRoute;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShortFormTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          get: "/hosts/{host}"                                         | /hosts/{host} has a variable
          get: "/hosts" omitted: "pods"                                | GetHostRequest has no field pods
          get: "/hosts" parameters {name: "end" field: "time_unix_nano"} | two parameters named end
          """)
  void declaration_that_does_not_match_the_request_is_rejected(String option, String error)
      throws Exception {
    HttpRoute route = TextFormat.parse(option, HttpRoute.class);

    assertThatIllegalArgumentException()
        .isThrownBy(() -> ShortForm.parameters(route, GetHostRequest.getDescriptor()))
        .withMessageContaining(error);
  }
}
