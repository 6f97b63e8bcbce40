package io.heliograph.query.call;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.heliograph.api.v1.ConsumerDelay;
import io.heliograph.api.v1.Dependency;
import io.heliograph.api.v1.ErrorGroup;
import io.heliograph.api.v1.GetDependencyResponse;
import io.heliograph.api.v1.LogPattern;
import io.heliograph.api.v1.QueryStatistics;
import io.heliograph.api.v1.Service;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.base.warning.Warning;
import io.heliograph.storage.budget.Truncation;
import java.util.List;
import java.util.Set;

/**
 * Completes the response of a query that a limit stopped, so that no method can forget to.
 *
 * <p>A method that knows which part of its range is exact sets {@code covered} and omits the other
 * steps itself. Any other response covers nothing. It keeps its totals as lower bounds, but loses
 * its steps, because an unread step would look like one without data.
 */
final class TruncatedResponses {

  /** The steps of the responses whose methods do not know what they covered. */
  private static final Set<FieldDescriptor> STEPS =
      Set.of(
          Service.getDescriptor().findFieldByNumber(Service.STEPS_FIELD_NUMBER),
          Dependency.getDescriptor().findFieldByNumber(Dependency.STEPS_FIELD_NUMBER),
          GetDependencyResponse.getDescriptor()
              .findFieldByNumber(GetDependencyResponse.STEPS_FIELD_NUMBER),
          ConsumerDelay.getDescriptor().findFieldByNumber(ConsumerDelay.STEPS_FIELD_NUMBER),
          LogPattern.getDescriptor().findFieldByNumber(LogPattern.TIME_COUNTS_FIELD_NUMBER),
          ErrorGroup.getDescriptor().findFieldByNumber(ErrorGroup.TREND_FIELD_NUMBER),
          ErrorGroup.getDescriptor().findFieldByNumber(ErrorGroup.WEIGHTED_TREND_FIELD_NUMBER));

  private TruncatedResponses() {}

  /**
   * Returns the response unchanged unless a warning reports a limit.
   *
   * @param callWarnings the warnings that the call adds to its response later
   */
  @SuppressWarnings("unchecked") // The result has the response's type.
  static <T> T finish(Object request, T response, List<Warning> callWarnings) {
    if (!(response instanceof Message message)) {
      return response;
    }
    FieldDescriptor field = message.getDescriptorForType().findFieldByName("statistics");
    if (field == null || !(message.getField(field) instanceof QueryStatistics statistics)) {
      return response;
    }
    boolean isStopped =
        Truncation.of(ApiWarnings.of(statistics)).or(() -> Truncation.of(callWarnings)).isPresent();
    TimeRange covered = statistics.getCovered();
    if (!isStopped || covered.getStartUnixNano() < covered.getEndUnixNano()) {
      return response;
    }
    // Clients assume that an estimate lacks no steps, which is not true of a half-read sample.
    QueryStatistics nothing =
        statistics.toBuilder()
            .clearEstimate()
            .setCovered(
                ApiConversions.covered(
                    Long.MAX_VALUE, Math.max(end(request), covered.getEndUnixNano())))
            .build();
    return (T) withoutSteps(message).toBuilder().setField(field, nothing).build();
  }

  /** The end of a request's range; 0 if it has none. */
  private static long end(Object request) {
    if (request instanceof Message message) {
      FieldDescriptor field = message.getDescriptorForType().findFieldByName("range");
      if (field != null && message.getField(field) instanceof TimeRange range) {
        return Math.max(range.getStartUnixNano(), range.getEndUnixNano());
      }
    }
    return 0;
  }

  private static Message withoutSteps(Message message) {
    Message.Builder kept = message.toBuilder();
    message
        .getAllFields()
        .forEach((field, value) -> {
          if (STEPS.contains(field)) {
            kept.clearField(field);
          } else if (value instanceof Message child) {
            kept.setField(field, withoutSteps(child));
          } else if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
              && !field.isMapField()) {
            kept.setField(
                field,
                ((List<?>) value).stream().map(child -> withoutSteps((Message) child)).toList());
          }
        });
    return kept.build();
  }
}
