package io.heliograph.server;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The location labels that the span metrics of instances have gained since release 064b7a6.
 *
 * <p>Spans that a killed release left in its log now produce series with labels such as {@code
 * cloud_availability_zone}. Its archive has the same series without them. One entry of {@link
 * CorrectedAnswers} cannot match both, so the list of series is compared without these labels.
 */
final class InstanceLocations {

  private static final String METRIC = "{\"__name__\": \"traces_spanmetrics_instance_log_duration";

  private static final Pattern LABEL =
      Pattern.compile(
          ", \"(service_version|cloud_region|k8s_cluster_name|cloud_availability_zone"
              + "|k8s_node_name|host_name)\": \"[^\"]*\"");

  private InstanceLocations() {}

  static void removeFrom(ObjectNode responses) {
    if (!(responses.at("/series/data") instanceof ArrayNode series)) {
      return;
    }
    List<String> others = new ArrayList<>();
    List<String> instances = new ArrayList<>();
    for (JsonNode one : series) {
      (one.asText().startsWith(METRIC) ? instances : others).add(one.asText());
    }
    if (!instances.isEmpty()) {
      series.removeAll();
      // An instance can have both a stored series without the labels and a new one with them.
      Stream.concat(
              others.stream(),
              instances.stream().map(one -> LABEL.matcher(one).replaceAll("")).distinct())
          .sorted()
          .forEach(series::add);
    }
  }
}
