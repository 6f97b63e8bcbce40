package io.heliograph.bench.lab;

import static com.google.common.base.Preconditions.checkState;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.heliograph.api.message.TimeRanges;
import io.heliograph.api.v1.FindRootCauseRequest;
import io.heliograph.api.v1.FindRootCauseResponse;
import io.heliograph.api.v1.RootCause;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.bench.cause.CaseFile;
import io.heliograph.bench.data.RequestRewriter;
import io.heliograph.bench.data.Signal;
import io.heliograph.bench.load.OtlpTarget;
import io.heliograph.bench.result.Section;
import io.heliograph.bench.server.ServerUnderTest;
import io.heliograph.client.HeliographClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Replays recordings to a server, and scores its root causes and its incidents. */
public final class LabBench {

  private static final int HOUR_SECONDS = 3_600;

  private final ServerUnderTest server;
  private final List<Recording> recordings = new ArrayList<>();

  /**
   * @param server a server without data
   * @param directories each has a recording and its labels
   */
  public LabBench(ServerUnderTest server, List<Path> directories) throws IOException {
    this.server = server;
    for (Path directory : directories) {
      recordings.add(Recording.read(directory));
    }
  }

  /**
   * Sends each recording to its own tenant, and analyses each labelled range.
   *
   * @param system the name of the recordings' system in the evaluation set
   */
  public Section rootCauses(CaseFile cases, String system)
      throws IOException, InterruptedException {
    RankScores scores = new RankScores();
    for (int i = 0; i < recordings.size(); i++) {
      Recording recording = recordings.get(i);
      long shift = shiftSeconds(recording);
      try (OtlpTarget target = server.httpTarget("causes-" + i);
          HeliographClient client = client(server, "causes-" + i)) {
        recording.send(
            recording.start(),
            recording.end(),
            List.of(Signal.values()),
            RequestRewriter.ofPass(0, SECONDS.toNanos(shift)),
            target);
        for (Label label : recording.labels()) {
          RootCause cause = analyse(label, shift, client);
          scores.add(label, cause);
          cases.add(system, label.id(), label.causes(), cause);
        }
      }
    }
    return scores.section();
  }

  private static RootCause analyse(Label label, long shift, HeliographClient client) {
    FindRootCauseResponse response =
        client
            .correlationService()
            .findRootCause(
                FindRootCauseRequest.newBuilder()
                    .setRange(range(label.start() + shift, label.end() + shift))
                    .setBaseline(range(label.baselineStart() + shift, label.baselineEnd() + shift))
                    .setLimit(CaseFile.SUSPECTS)
                    .build());
    checkState(
        response.getStatistics().getComplete() && response.getRootCause().getTraceCount() > 0,
        "the analysis of %s is incomplete or found no traces: %s",
        label.id(),
        response.getStatistics().getWarningsList());
    return response.getRootCause();
  }

  /**
   * Scores the incidents that open after a short history.
   *
   * @param drift see {@link LatencyDrift}
   */
  public Section incidents(double drift) throws IOException, InterruptedException {
    IncidentTrials trials = new IncidentTrials(server, drift);
    for (Recording recording : recordings) {
      trials.send(recording);
    }
    return trials.score();
  }

  /**
   * Moves a recording's end to between one and two hours ago. A shift by whole hours keeps the
   * boundaries of steps, so each replay gives the same result.
   */
  private static long shiftSeconds(Recording recording) {
    long age = Instant.now().getEpochSecond() - recording.end();
    return (Math.floorDiv(age, HOUR_SECONDS) - 1) * HOUR_SECONDS;
  }

  static TimeRange range(long startUnixSeconds, long endUnixSeconds) {
    return TimeRanges.of(SECONDS.toNanos(startUnixSeconds), SECONDS.toNanos(endUnixSeconds));
  }

  static HeliographClient client(ServerUnderTest server, String tenant) {
    return HeliographClient.on(
        server.channel(), new HeliographClient.Options(Optional.of(tenant), true));
  }
}
