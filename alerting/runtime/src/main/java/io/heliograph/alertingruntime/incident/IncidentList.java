package io.heliograph.alertingruntime.incident;

import io.heliograph.api.v1.GetIncidentResponse;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * A tenant's incidents at one time: the open ones, and then the others by their resolution, latest
 * first. Most readers need only the first few of thousands. Immutable.
 */
final class IncidentList {
  private final List<GetIncidentResponse> withMerged;
  private final List<GetIncidentResponse> unmerged;
  private final List<GetIncidentResponse> labelled;

  IncidentList(Stream<GetIncidentResponse> incidents) {
    withMerged =
        incidents.sorted(Comparator.comparingLong(IncidentList::resolution).reversed()).toList();
    unmerged =
        withMerged.stream().filter(one -> one.getIncident().getMergedInto().isEmpty()).toList();
    labelled = withMerged.stream().filter(one -> one.getIncident().hasLabel()).toList();
  }

  private static long resolution(GetIncidentResponse stored) {
    long closed = stored.getIncident().getClosedUnixNano();
    return closed == 0 ? Long.MAX_VALUE : closed;
  }

  List<GetIncidentResponse> withMerged() {
    return withMerged;
  }

  List<GetIncidentResponse> unmerged() {
    return unmerged;
  }

  List<GetIncidentResponse> labelled() {
    return labelled;
  }

  Stream<GetIncidentResponse> since(long unixNanos) {
    return unmerged.stream().takeWhile(one -> resolution(one) >= unixNanos);
  }
}
