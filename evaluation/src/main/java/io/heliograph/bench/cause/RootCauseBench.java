package io.heliograph.bench.cause;

import static io.heliograph.bench.cause.RecordingReplay.NANOS_PER_SECOND;

import io.heliograph.api.message.TimeRanges;
import io.heliograph.api.v1.FindRootCauseRequest;
import io.heliograph.api.v1.GetChangesRequest;
import io.heliograph.api.v1.RootCause;
import io.heliograph.api.v1.Suspect;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.bench.cause.RecordedDay.Piece;
import io.heliograph.bench.load.OtlpTarget;
import io.heliograph.bench.process.ServerCommandLine;
import io.heliograph.bench.result.Section;
import io.heliograph.bench.server.ServerUnderTest;
import io.heliograph.client.HeliographClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Sends recorded faults to a server, one tenant per day, and queries their root causes. Three
 * healthy minutes come first, then a fault every six minutes. Confined to one thread.
 */
public final class RootCauseBench {

  private static final int RANGE_SECONDS = 180;
  private static final int BASELINE_PIECES = RANGE_SECONDS / RecordedFault.STEP_SECONDS;
  private static final int HEALTHY_PIECES_MIN = 3;

  private final ServerCommandLine command;
  private final Path recordings;
  private final Path work;
  private final long startUnixNanos =
      UnixNanos.of(Instant.now().truncatedTo(ChronoUnit.HOURS).minus(Duration.ofHours(5)));

  /**
   * @param recordings has {@code labels.csv} and a folder for each day
   * @param work an empty directory for the server's data
   */
  public RootCauseBench(ServerCommandLine command, Path recordings, Path work) {
    this.command = command;
    this.recordings = recordings;
    this.work = work;
  }

  /** Scores all faults, and adds them and the healthy ranges to an evaluation set. */
  public List<Section> accuracy(CaseFile cases) throws IOException, InterruptedException {
    CauseScores scores = new CauseScores();
    try (ServerUnderTest server = ServerUnderTest.start(command, work.resolve("accuracy"))) {
      for (Map.Entry<String, List<RecordedFault>> day : RecordedDay.labels(recordings).entrySet()) {
        try (OtlpTarget target = server.httpTarget(day.getKey());
            HeliographClient client = client(server, day.getKey())) {
          score(RecordedDay.read(recordings, day.getValue()), target, client, scores, cases);
        }
      }
    }
    return scores.sections();
  }

  private void score(
      RecordedDay day,
      OtlpTarget target,
      HeliographClient client,
      CauseScores scores,
      CaseFile cases)
      throws IOException, InterruptedException {
    RecordingReplay replay = new RecordingReplay(day, target);
    List<RecordedFault> faults = day.faults();
    replay.send(baseline(day), slot(0));
    replay.sendMetrics(new Piece(faults.getFirst().name(), -RANGE_SECONDS, RANGE_SECONDS), slot(0));
    for (int i = 0; i < faults.size(); i++) {
      replay.send(List.of(afterInjection(faults.get(i))), slot(i + 1));
      replay.sendMetrics(afterInjection(faults.get(i)), slot(i + 1));
      scores.add(trial(faults.get(i), range(i + 1, RANGE_SECONDS), client, cases));
    }
    int next = faults.size() + 1;
    for (List<Piece> pieces : healthyRanges(day)) {
      replay.send(pieces, slot(next));
      RootCause cause = analyse(range(next++, pieces.size() * RecordedFault.STEP_SECONDS), client);
      System.err.println("before " + pieces.getFirst().recording() + ": " + cause.getSummary());
      scores.addHealthy(cause);
      cases.add(
          faults.getFirst().system(), "before " + pieces.getFirst().recording(), List.of(), cause);
    }
  }

  private RootCause analyse(TimeRange range, HeliographClient client) {
    return client
        .correlationService()
        .findRootCause(request(range).setLimit(CaseFile.SUSPECTS).build())
        .getRootCause();
  }

  private CauseScores.Trial trial(
      RecordedFault fault, TimeRange range, HeliographClient client, CaseFile cases)
      throws IOException {
    List<Suspect> byDefault =
        client
            .correlationService()
            .getChanges(
                GetChangesRequest.newBuilder().setRange(range).setWithoutTraces(true).build())
            .getSuspectsList();
    RootCause cause = analyse(range, client);
    cases.add(fault.system(), fault.day() + " " + fault.name(), List.of(fault.root()), cause);
    List<Suspect> given = cause.getSuspectsList().stream().limit(3).toList();
    System.err.printf(
        "%s %s, %s in %s: %s; by default: %s%n",
        fault.day(), fault.name(), fault.kind(), fault.root(), text(given), text(byDefault));
    return new CauseScores.Trial(fault, given, byDefault);
  }

  private static String text(List<Suspect> suspects) {
    return suspects.stream()
        .map(one -> String.format(Locale.ROOT, "%s %.1f", one.getService(), one.getScore()))
        .collect(Collectors.joining(", "));
  }

  private static List<Piece> baseline(RecordedDay day) {
    return day.healthyPieces().stream().limit(BASELINE_PIECES).toList();
  }

  /** The healthy time that is not in the baseline, by recording. */
  private static List<List<Piece>> healthyRanges(RecordedDay day) {
    return day.healthyPieces().stream()
        .skip(BASELINE_PIECES)
        .collect(Collectors.groupingBy(Piece::recording, TreeMap::new, Collectors.toList()))
        .values()
        .stream()
        .filter(pieces -> pieces.size() >= HEALTHY_PIECES_MIN)
        .toList();
  }

  private static Piece afterInjection(RecordedFault fault) {
    return new Piece(fault.name(), 0, RANGE_SECONDS);
  }

  private static HeliographClient client(ServerUnderTest server, String tenant) {
    return HeliographClient.on(
        server.channel(), new HeliographClient.Options(Optional.of(tenant), true));
  }

  private FindRootCauseRequest.Builder request(TimeRange range) {
    return FindRootCauseRequest.newBuilder().setRange(range).setBaseline(range(0, RANGE_SECONDS));
  }

  private long slot(int number) {
    return startUnixNanos + 2L * number * RANGE_SECONDS * NANOS_PER_SECOND;
  }

  private TimeRange range(int slot, int seconds) {
    return TimeRanges.of(slot(slot), slot(slot) + seconds * NANOS_PER_SECOND);
  }
}
