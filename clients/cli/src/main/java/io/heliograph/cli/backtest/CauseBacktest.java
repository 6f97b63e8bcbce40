package io.heliograph.cli.backtest;

import io.heliograph.api.text.CauseSentence;
import io.heliograph.api.v1.FindRootCauseRequest;
import io.heliograph.api.v1.FindRootCauseResponse;
import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.IncidentLabel;
import io.heliograph.api.v1.LabelledCause;
import io.heliograph.api.v1.ListIncidentsRequest;
import io.heliograph.api.v1.ListIncidentsResponse;
import io.heliograph.api.v1.RootCause;
import io.heliograph.api.v1.Suspect;
import io.heliograph.cli.option.Notices;
import io.heliograph.cli.text.Formats;
import io.heliograph.cli.text.Page;
import io.heliograph.cli.text.Table;
import io.heliograph.client.HeliographClient;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Evaluates the server's root-cause analysis on the incidents that users have labelled. It analyses
 * each one again, and compares the result with the one that was stored at the time.
 */
final class CauseBacktest {

  private static final int INCIDENTS_MAX = 1_000;
  private static final int SUSPECTS_MAX = 20;

  /** An incident, and its analysis by the current version unless its traces have expired. */
  private record Case(Incident incident, Optional<RootCause> current) {

    /** Empty for an incident that was noise. */
    String cause() {
      return incident.getRootCauseLabel().getService();
    }

    RootCause stored() {
      return incident.getRootCause();
    }

    /** The position of the true cause, from 1; 0 if it is not listed. */
    int rank(RootCause result) {
      return result.getSuspectsList().stream().map(Suspect::getService).toList().indexOf(cause())
          + 1;
    }
  }

  private final List<Case> cases;

  private CauseBacktest(List<Case> cases) {
    this.cases = cases;
  }

  /** Analyses the labelled incidents one at a time. */
  static CauseBacktest run(HeliographClient client, Notices notices) {
    ListIncidentsResponse listed =
        client
            .detectionService()
            .listIncidents(ListIncidentsRequest.newBuilder().setLimit(INCIDENTS_MAX).build());
    if (listed.getTotal() > listed.getIncidentsCount()) {
      notices.print(
          "the backtest covers %d of %d incidents"
              .formatted(listed.getIncidentsCount(), listed.getTotal()));
    }
    return new CauseBacktest(
        listed.getIncidentsList().stream()
            .filter(incident ->
                incident.hasRootCause()
                    && (incident.hasRootCauseLabel()
                        || incident.getLabel().getVerdict() == IncidentLabel.Verdict.VERDICT_NOISE))
            .map(incident -> new Case(incident, analyse(client, incident.getRootCause())))
            .toList());
  }

  private static Optional<RootCause> analyse(HeliographClient client, RootCause stored) {
    FindRootCauseResponse response =
        client
            .correlationService()
            .findRootCause(
                FindRootCauseRequest.newBuilder()
                    .setService(stored.getService())
                    .setRange(stored.getRange())
                    .setBaseline(stored.getBaseline())
                    .setLimit(SUSPECTS_MAX)
                    .build());
    RootCause cause = response.getRootCause();
    // A result from partial data says nothing about the ranking.
    boolean isComparable =
        cause.getBaselineTraceCount() > 0 && CauseSentence.basis(cause).isEmpty();
    return isComparable ? Optional.of(cause) : Optional.empty();
  }

  boolean isEmpty() {
    return cases.isEmpty();
  }

  void print(Page page) {
    Table table =
        new Table("incident", "opened, UTC", "~true cause", "~stored result", "~current result");
    for (Case one : cases) {
      table.row(
          Formats.printable(one.incident.getId()),
          Formats.timeSeconds(one.incident.getOpenedUnixNano()),
          one.cause().isEmpty() ? "none: noise" : Formats.printable(one.cause()),
          outcome(one, one.stored()),
          one.current.map(result -> outcome(one, result)).orElse("traces have expired"));
    }
    page.table(table);
    List<Case> compared = cases.stream().filter(one -> one.current.isPresent()).toList();
    page.line(totals("stored", compared, Case::stored));
    page.line(totals("current", compared, one -> one.current.orElseThrow()));
  }

  private static String outcome(Case one, RootCause result) {
    String first =
        result.getWeak() ? "no clear cause" : Formats.printable(result.getSuspects(0).getService());
    String rank = one.rank(result) == 0 ? "not listed" : "rank " + one.rank(result);
    return first
        + (one.cause().isEmpty() ? "" : ", true cause " + rank)
        + " (version "
        + result.getRankingVersion()
        + ")";
  }

  private static String totals(String name, List<Case> cases, Function<Case, RootCause> result) {
    long faults = cases.stream().filter(one -> !one.cause().isEmpty()).count();
    long first = cases.stream().filter(one -> one.rank(result.apply(one)) == 1).count();
    long wrong =
        cases.stream()
            .filter(one -> !result.apply(one).getWeak() && one.rank(result.apply(one)) != 1)
            .count();
    return "%s: true cause first in %d of %d incidents; wrong with strong evidence in %d of %d"
        .formatted(name, first, faults, wrong, cases.size());
  }

  /**
   * Writes the evaluation cases that {@code bench fit-ranking} reads.
   *
   * @param system the name under which validation leaves them out
   */
  void write(Path file, String system) throws IOException {
    try (OutputStream out = Files.newOutputStream(file)) {
      for (Case one : cases) {
        LabelledCause.newBuilder()
            .setSystem(system)
            .setId(one.incident.getId())
            .addAllCauses(one.cause().isEmpty() ? List.of() : List.of(one.cause()))
            .setRootCause(one.current.orElse(one.stored()))
            .build()
            .writeDelimitedTo(out);
      }
    }
  }
}
