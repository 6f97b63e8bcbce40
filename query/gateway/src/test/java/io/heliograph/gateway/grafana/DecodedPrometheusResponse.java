package io.heliograph.gateway.grafana;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * A Prometheus API response, as Grafana reads it. Immutable.
 *
 * @param data the data member of the envelope: a result, or a list of names, series or metrics
 */
record DecodedPrometheusResponse(Object data) implements CapturedRequest.DecodedResponse {

  static DecodedPrometheusResponse read(String decoder, HttpResponse<byte[]> response) {
    Map<?, ?> envelope = (Map<?, ?>) Json.read(new String(response.body(), UTF_8));
    assertThat(envelope.get("status")).isEqualTo("success");
    Object data = Objects.requireNonNull(envelope.get("data"), "data");
    Class<?> form =
        switch (decoder) {
          case "prom-envelope", "prom-metadata" -> Map.class;
          case "prom-strings", "prom-series" -> List.class;
          default -> throw new IllegalArgumentException("reader: " + decoder);
        };
    assertThat(data).isInstanceOf(form);
    return new DecodedPrometheusResponse(data);
  }

  @Override
  public void require(String predicate, String argument) {
    switch (predicate) {
      case "resulttype" -> assertThat(members(data).get("resultType")).isEqualTo(argument);
      case "result-min" -> assertThat(result()).hasSizeGreaterThanOrEqualTo(number(argument));
      case "every-series-metric-label" ->
          assertThat(result())
              .allSatisfy(series ->
                  assertThat(members(members(series).get("metric")).get(argument)).isNotNull());
      case "strings-contains" -> assertThat(list().contains(argument)).as("%s", data).isTrue();
      case "series-count-min" -> assertThat(list()).hasSizeGreaterThanOrEqualTo(number(argument));
      case "every-series-has-label" ->
          assertThat(list())
              .allSatisfy(series -> assertThat(members(series).get(argument)).isNotNull());
      case "metadata-contains" ->
          assertThat((List<?>) members(data).get(argument))
              .isNotEmpty()
              .allSatisfy(metric -> assertThat(members(metric).get("type")).isNotEqualTo(""));
      default -> throw new IllegalArgumentException("predicate: " + predicate);
    }
  }

  private Collection<?> result() {
    return (Collection<?>) Objects.requireNonNull(members(data).get("result"), "result");
  }

  private Collection<?> list() {
    return (Collection<?>) data;
  }

  private static Map<?, ?> members(Object object) {
    return (Map<?, ?>) object;
  }

  private static int number(String argument) {
    return Integer.parseInt(argument);
  }
}
