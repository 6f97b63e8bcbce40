package io.heliograph.cli.backtest;

import com.google.common.collect.Range;
import io.grpc.StatusRuntimeException;
import io.heliograph.api.message.TimeRanges;
import io.heliograph.api.v1.FindRootCauseRequest;
import io.heliograph.api.v1.FindRootCauseResponse;
import io.heliograph.cli.option.Notices;
import io.heliograph.client.HeliographClient;
import io.heliograph.detection.AnalysisRanges;
import io.heliograph.detection.Incident;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs the server's root-cause analysis on the incidents of a replay, one at a time. */
final class ServerCauses {

  /** Bounds the load on the server. The latest incidents are the most likely to have traces. */
  static final int ANALYSES_MAX = 50;

  private final HeliographClient client;
  private final long toUnixSeconds;
  private final Notices notices;

  /**
   * @param toUnixSeconds the end of the replayed steps
   */
  ServerCauses(HeliographClient client, long toUnixSeconds, Notices notices) {
    this.client = client;
    this.toUnixSeconds = toUnixSeconds;
    this.notices = notices;
  }

  /**
   * Returns a cause for each incident: the detector's origin unless an analysis names a suspect.
   *
   * @param incidents oldest first
   */
  List<ReplayedCause> find(List<Incident> incidents) {
    List<ReplayedCause> causes =
        new ArrayList<>(incidents.stream().map(ReplayedCause::ofDetector).toList());
    List<Range<Long>> ended =
        incidents.stream()
            .filter(one -> one.endUnixSeconds() > one.startUnixSeconds())
            .map(one ->
                Range.closed(
                    TimeUnit.SECONDS.toNanos(one.startUnixSeconds()),
                    TimeUnit.SECONDS.toNanos(one.endUnixSeconds())))
            .toList();
    int oldest = Math.max(0, incidents.size() - ANALYSES_MAX);
    if (oldest > 0) {
      notices.print(
          "root-cause analysis covers the latest %d of %d incidents"
              .formatted(ANALYSES_MAX, incidents.size()));
    }
    try {
      for (int i = incidents.size() - 1; i >= oldest; i--) {
        causes.set(i, analyse(incidents.get(i), ended));
      }
    } catch (StatusRuntimeException e) {
      notices.print(
          "root-cause analysis failed, and is skipped for earlier incidents: " + e.getMessage());
    }
    return causes;
  }

  /** Skips an incident in which all services stopped sending: it has no traces to analyze. */
  private ReplayedCause analyse(Incident incident, List<Range<Long>> ended) {
    if (incident.root().isEmpty()) {
      return ReplayedCause.ofDetector(incident);
    }
    FindRootCauseResponse response =
        client.correlationService().findRootCause(request(incident, ended));
    return response.getRootCause().getSuspectsCount() == 0
        ? ReplayedCause.ofDetector(incident)
        : ReplayedCause.ofAnalysis(incident, response.getRootCause());
  }

  private FindRootCauseRequest request(Incident incident, List<Range<Long>> ended) {
    long opened = incident.openedUnixSeconds();
    long incidentEnd = incident.endUnixSeconds();
    long latest = Math.clamp(toUnixSeconds, opened, opened + AnalysisRanges.RANGE_MAX.toSeconds());
    long end = incidentEnd == 0 ? latest : Math.clamp(incidentEnd, opened, latest);
    long start = TimeUnit.SECONDS.toNanos(incident.startUnixSeconds());
    AnalysisRanges ranges = AnalysisRanges.of(start, start, TimeUnit.SECONDS.toNanos(end), ended);
    return FindRootCauseRequest.newBuilder()
        .setService(
            incident.worst().map(worst -> worst.operation().service()).orElse(incident.root()))
        .setRange(TimeRanges.of(ranges.start(), ranges.end()))
        .setBaseline(TimeRanges.of(ranges.baselineStart(), ranges.baselineEnd()))
        .build();
  }
}
