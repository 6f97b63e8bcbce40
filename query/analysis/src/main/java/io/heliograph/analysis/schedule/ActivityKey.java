package io.heliograph.analysis.schedule;

import io.heliograph.base.tenant.ServiceId;
import io.heliograph.wire.trace.SpanWork;

/**
 * Identifies a stored {@link Activity}.
 *
 * @param work the kind of work; docs/format/activity.md lists the values
 * @param operation the span name of a job, or of an operation that may be one; empty for traffic
 */
public record ActivityKey(ServiceId service, String environment, String work, String operation) {

  public boolean isTraffic() {
    return operation.isEmpty();
  }

  /** Whether the spans are a job's even if they are irregular. */
  public boolean isOfRuns() {
    return work.equals(SpanWork.RUN.name());
  }
}
