package io.heliograph.query.call;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.heliograph.api.v1.Dependency;
import io.heliograph.api.v1.ErrorGroup;
import io.heliograph.api.v1.GetChangesResponse;
import io.heliograph.api.v1.GetDependencyResponse;
import io.heliograph.api.v1.GetErrorGroupResponse;
import io.heliograph.api.v1.GetOperationMetricsResponse;
import io.heliograph.api.v1.GetServiceGraphResponse;
import io.heliograph.api.v1.ListDependenciesResponse;
import io.heliograph.api.v1.ListErrorGroupsResponse;
import io.heliograph.api.v1.ListServicesResponse;
import io.heliograph.api.v1.OperationMetrics;
import io.heliograph.api.v1.QueryStatistics;
import io.heliograph.api.v1.SamplingStatus;
import io.heliograph.api.v1.Service;
import io.heliograph.api.v1.ServiceCalls;
import io.heliograph.api.v1.SpanMetrics;
import java.util.List;
import java.util.function.Function;

/** States in the statistics of a response that its service figures include sampling weights. */
final class WeightedResponses {
  private WeightedResponses() {}

  @SuppressWarnings("unchecked") // The result has the response's type.
  static <T> T finish(T response) {
    if (!(response instanceof Message message) || !isWeighted(message)) {
      return response;
    }
    FieldDescriptor field = message.getDescriptorForType().findFieldByName("statistics");
    QueryStatistics statistics = (QueryStatistics) message.getField(field);
    return (T)
        message.toBuilder()
            .setField(
                field,
                statistics.toBuilder().setSampling(SamplingStatus.SAMPLING_STATUS_WEIGHTED).build())
            .build();
  }

  /** Names the totals of each response. Reflection would visit every step of every service. */
  private static boolean isWeighted(Message message) {
    return switch (message) {
      case SpanMetrics spans -> spans.getSpanCount() > spans.getStoredSpanCount();
      case ErrorGroup group -> group.getWeightedCount() > 0;
      case ListServicesResponse all -> any(all.getServicesList(), Service::getRequests);
      case GetOperationMetricsResponse all -> any(all.getOperationsList(), one -> one);
      case OperationMetrics one -> any(one.getStepsList(), OperationMetrics.Step::getMetrics);
      case GetServiceGraphResponse all -> any(all.getCallsList(), ServiceCalls::getMetrics);
      case ListDependenciesResponse all -> any(all.getDependenciesList(), Dependency::getMetrics);
      case GetDependencyResponse one -> isWeighted(one.getDependency().getMetrics());
      // In an estimate, the stored spans are only those of the server's own sample.
      case GetChangesResponse changes ->
          !changes.getStatistics().hasEstimate() && isWeighted(changes.getMetrics());
      case ListErrorGroupsResponse all -> any(all.getGroupsList(), one -> one);
      case GetErrorGroupResponse one -> isWeighted(one.getGroup());
      default -> false;
    };
  }

  private static <T> boolean any(List<T> items, Function<T, Message> figures) {
    return items.stream().map(figures).anyMatch(WeightedResponses::isWeighted);
  }
}
