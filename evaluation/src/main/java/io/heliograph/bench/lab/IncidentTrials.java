package io.heliograph.bench.lab;

import static com.google.common.base.Preconditions.checkState;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.ListIncidentsRequest;
import io.heliograph.api.v1.RootCause;
import io.heliograph.api.v1.Suspect;
import io.heliograph.bench.data.RequestRewriter;
import io.heliograph.bench.data.Signal;
import io.heliograph.bench.load.OtlpTarget;
import io.heliograph.bench.result.Figure;
import io.heliograph.bench.result.Section;
import io.heliograph.bench.server.ServerUnderTest;
import io.heliograph.client.HeliographClient;
import io.heliograph.detection.Step;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Scores incidents and their causes after a short history. A recording's faults follow each other
 * too closely for separate incidents, so each fault gets a new tenant, with the recording's healthy
 * start followed by that fault alone.
 */
final class IncidentTrials {

  private static final int HISTORY_SECONDS_MIN = 900;
  private static final int DELAY_SECONDS_MAX = 120;

  /** The server scores a step this long after its end. */
  private static final int SCORING_SECONDS = 10;

  /** The healthy time that is replayed before a range. */
  private static final int LEAD_SECONDS = 20;

  private static final String NOTICEABLE = "All noticeable faults";
  private static final Duration TIMEOUT = Duration.ofMinutes(10);
  private static final List<Signal> SIGNALS = List.of(Signal.TRACES, Signal.LOGS);

  /** A range of a recording, in Unix seconds. */
  private record Piece(long from, long to) {}

  /**
   * @param end the Unix second at which the tenant's data ends
   */
  private record Tenant(String name, long end) {}

  /**
   * @param start the Unix second of the injection, in the tenant's time
   */
  private record Trial(Label fault, Tenant tenant, long start) {}

  /** The first incident of a trial, if it has one. */
  private record Outcome(Trial trial, Optional<Incident> incident) {
    Optional<Long> delay() {
      return incident.map(one -> opened(one) - trial.start + SCORING_SECONDS);
    }

    boolean namesSharedValue() {
      return incident.filter(one -> trial.fault.isNamedIn(one.getCause())).isPresent();
    }

    boolean hasStrongCause(boolean isRight) {
      return incident
          .flatMap(Outcome::blamed)
          .filter(name -> trial.fault.isFirstIn(List.of(name)) == isRight)
          .isPresent();
    }

    /** An incident omits an analysis that contradicts its origin, and then names that origin. */
    private static Optional<String> blamed(Incident incident) {
      RootCause cause = incident.getRootCause();
      return !incident.hasRootCause()
          ? Optional.of(incident.getOrigin().getName())
          : cause.getSuspectsList().stream()
              .findFirst()
              .filter(_ -> !cause.getWeak())
              .map(Suspect::getService);
    }
  }

  private final ServerUnderTest server;
  private final double drift;
  private final List<Trial> trials = new ArrayList<>();
  private final List<Tenant> healthyTenants = new ArrayList<>();
  private long healthySeconds;
  private int tenantCount;

  IncidentTrials(ServerUnderTest server, double drift) {
    this.drift = drift;
    this.server = server;
  }

  void send(Recording original) throws IOException, InterruptedException {
    List<Label> faults = original.labels().stream().filter(Label::isFault).toList();
    if (faults.isEmpty() || faults.getFirst().start() - original.start() < HISTORY_SECONDS_MIN) {
      System.err.println(
          "skipped: incidents of a recording without 15 healthy minutes and a fault");
      return;
    }
    Piece history = new Piece(original.start(), faults.getFirst().start() - LEAD_SECONDS);
    Recording recording = new LatencyDrift(drift, history.to).applyTo(original);
    for (Label fault : faults) {
      long deadline =
          fault.isSmallShare() ? fault.end() : fault.start() + DELAY_SECONDS_MAX - SCORING_SECONDS;
      long end =
          faults.stream()
              .mapToLong(Label::start)
              .filter(next -> next > fault.start())
              .reduce(deadline, Math::min);
      Tenant tenant =
          send(recording, List.of(history, new Piece(fault.start() - LEAD_SECONDS, end)));
      trials.add(new Trial(fault, tenant, tenant.end - (end - fault.start())));
    }
    List<Piece> healthy = new ArrayList<>(List.of(history));
    for (Label label : recording.labels()) {
      healthy.add(
          new Piece(label.start() - LEAD_SECONDS, label.isFault() ? label.start() : label.end()));
      healthySeconds += healthy.getLast().to - healthy.getLast().from;
    }
    healthyTenants.add(send(recording, healthy));
  }

  /**
   * Sends pieces to a new tenant, one directly after the other. They end a few minutes ago, because
   * older incidents are not analysed. A shift by whole minutes keeps the boundaries of steps.
   */
  private Tenant send(Recording recording, List<Piece> pieces)
      throws IOException, InterruptedException {
    String name = "incidents-" + tenantCount++;
    long end = recording.start() + pieces.stream().mapToLong(piece -> piece.to - piece.from).sum();
    long at =
        recording.start() + 60 * (Math.floorDiv(Instant.now().getEpochSecond() - end, 60) - 3);
    try (OtlpTarget target = server.httpTarget(name)) {
      int pass = 0;
      for (Piece piece : pieces) {
        RequestRewriter rewriter = RequestRewriter.ofPass(pass++, SECONDS.toNanos(at - piece.from));
        recording.send(piece.from, piece.to, SIGNALS, rewriter, target);
        at += piece.to - piece.from;
      }
    }
    return new Tenant(name, at);
  }

  Section score() throws InterruptedException {
    Map<String, List<Outcome>> groups = new TreeMap<>();
    for (Trial trial : trials) {
      List<Incident> incidents = incidents(trial.tenant);
      Outcome outcome =
          new Outcome(
              trial,
              incidents.stream()
                  .filter(incident -> opened(incident) > trial.start)
                  .min(Comparator.comparingLong(IncidentTrials::opened)));
      String total = trial.fault.isNoticeable() ? NOTICEABLE : "All other faults";
      for (String group : List.of(total, trial.fault.kind())) {
        groups.computeIfAbsent(group, _ -> new ArrayList<>()).add(outcome);
      }
      System.err.printf(
          "%s %s [%s]: %s %s%n",
          trial.fault.id(),
          trial.fault.kind(),
          trial.fault.acceptedCauses(),
          outcome.delay().map(seconds -> seconds + " s").orElse("MISSED"),
          incidents.stream().map(one -> one.getTitle() + ". " + one.getCause()).toList());
    }
    List<String> falseTitles = new ArrayList<>();
    for (Tenant tenant : healthyTenants) {
      incidents(tenant).forEach(incident -> falseTitles.add(incident.getTitle()));
    }
    return new Section(
        "Incidents after 15 healthy minutes",
        figures(groups),
        List.of(
            "Targets, of the faults that users would notice: 80 % get an incident within 2 minutes that shows the right cause with strong evidence, and at most 5 % a wrong one. Of the faults in a small share of requests, 80 % get an incident that names the shared value.",
            "Added latency drift: a factor of " + drift + ".",
            "Each fault is replayed to a new tenant, after the healthy start of its recording. A delay includes the 10 s that the server waits for late spans.",
            "False incidents in %d healthy minutes that were replayed after the same history: %d%s."
                .formatted(
                    healthySeconds / 60,
                    falseTitles.size(),
                    falseTitles.isEmpty() ? "" : " " + falseTitles)));
  }

  private static List<Figure> figures(Map<String, List<Outcome>> groups) {
    List<Figure> figures = new ArrayList<>();
    groups.forEach((group, all) -> {
      long[] found =
          all.stream()
              .flatMap(one -> one.delay().stream())
              .mapToLong(Long::longValue)
              .sorted()
              .toArray();
      figures.add(Figure.of("injected", group, all.size(), "faults"));
      boolean isSmallShare = all.stream().anyMatch(one -> one.trial.fault.isSmallShare());
      String detected = isSmallShare ? "incident during the fault" : "incident within 2 minutes";
      figures.add(Figure.of(detected, group, found.length, "faults"));
      if (isSmallShare) {
        double named = (double) all.stream().filter(Outcome::namesSharedValue).count();
        figures.add(Figure.of("shared value named", group, named, "faults"));
      }
      for (boolean isRight : List.of(true, false)) {
        figures.add(
            Figure.of(
                isRight ? "right cause" : "wrong cause",
                group,
                (double) all.stream().filter(one -> one.hasStrongCause(isRight)).count(),
                "faults"));
      }
      if (group.equals(NOTICEABLE) && found.length > 0) {
        double median = (double) found[found.length / 2];
        figures.add(Figure.of(detected, group + ": median delay", median, "s"));
      }
    });
    return figures;
  }

  /**
   * Waits until all of a tenant's data is scored and analysed, and lists the incidents that opened
   * in it.
   */
  private List<Incident> incidents(Tenant tenant) throws InterruptedException {
    Instant deadline = Instant.now().plus(TIMEOUT);
    try (HeliographClient client = LabBench.client(server, tenant.name)) {
      while (true) {
        boolean isScored =
            client.detectionHealth().getScoredUnixNano() >= SECONDS.toNanos(tenant.end);
        List<Incident> incidents =
            client
                .detectionService()
                .listIncidents(
                    ListIncidentsRequest.newBuilder()
                        .setRange(LabBench.range(1, tenant.end))
                        .build())
                .getIncidentsList()
                .stream()
                .filter(incident -> opened(incident) <= tenant.end)
                .toList();
        if (isScored && incidents.stream().allMatch(one -> isAnalysed(client, one))) {
          return incidents;
        }
        checkState(
            Instant.now().isBefore(deadline), "tenant %s is not scored and analysed", tenant.name);
        Thread.sleep(Duration.ofSeconds(1));
      }
    }
  }

  private static boolean isAnalysed(HeliographClient client, Incident incident) {
    return incident.hasRootCause()
        || client.incident(incident.getId()).getEventsList().stream()
            .anyMatch(event -> event.getText().contains("root cause"));
  }

  /** The end of the step in which an incident opened. The API has the step's start. */
  private static long opened(Incident incident) {
    return NANOSECONDS.toSeconds(incident.getOpenedUnixNano()) + Step.SECONDS;
  }
}
