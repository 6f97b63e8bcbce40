package io.heliograph.analysis.clock;

import io.heliograph.analysis.clock.OffsetHistory.Window;
import io.heliograph.analysis.host.HostNames.Name;
import io.heliograph.api.message.TimeRanges;
import io.heliograph.api.v1.ClockOffset;
import io.heliograph.api.v1.ClockOffset.State;
import io.heliograph.api.v1.ClockWindow;
import io.heliograph.base.file.HumanUnits;
import java.math.RoundingMode;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/** Builds the API's message about one pair of hosts, with its state and summary. Immutable. */
record OffsetMessages(Name host, Name peer, CallScan.Request scan) {

  private static final int SUSPECT_CALLS_MIN = 20;
  private static final double SUSPECT_SHARE_MIN = 0.9;

  ClockOffset unknown(String reason) {
    return message(Bound.NONE, State.STATE_UNKNOWN).setSummary(reason).build();
  }

  ClockOffset sameHost() {
    return message(Bound.ZERO, State.STATE_SAME_HOST).setSummary("Both are one host.").build();
  }

  /** The result of the calls between the two hosts. */
  ClockOffset direct(OffsetHistory history) {
    Evidence total = history.total();
    Optional<Window> contradiction = history.contradiction();
    long disagreement = history.disagreementNanos();
    State state = state(history);
    String summary =
        (disagreement > 0 ? disagreement(disagreement) : "")
            + contradiction.map(this::contradiction).orElseGet(() -> describe(history.bound()))
            + (history.hasChanged() ? " The offset changed during the range." : "")
            + (state == State.STATE_SUSPECTED ? suspicion(total).orElseThrow() : "");
    ClockOffset.Builder message =
        message(history.bound(), state)
            .setDisagreementNanos(disagreement)
            .setChanged(history.hasChanged())
            .setCallCount(total.calls())
            .setSummary(summary);
    (disagreement > 0 ? Optional.of(history.furthestApart()) : contradiction)
        .flatMap(Window::worst)
        .ifPresent(sample -> message.setTraceId(sample.trace().toString()));
    history.windows().forEach(window -> message.addWindows(window(window, history.bound(window))));
    return message.build();
  }

  /** The state in {@link #direct}. */
  State state(OffsetHistory history) {
    if (history.disagreementNanos() > 0) {
      return State.STATE_DISAGREE;
    }
    if (history.contradiction().isPresent()) {
      return State.STATE_CONTRADICTORY;
    }
    return suspicion(history.total()).isPresent() ? State.STATE_SUSPECTED : State.STATE_CONSISTENT;
  }

  /** The result of a path through other hosts. */
  ClockOffset derived(OffsetPaths.Path path) {
    List<String> via = path.via().stream().map(Name::name).toList();
    String through = " through " + String.join(", ", via);
    if (path.bound().isEmpty()) {
      return message(Bound.NONE, State.STATE_CONTRADICTORY)
          .addAllVia(via)
          .setSummary("No offset fits the calls" + through + ".")
          .build();
    }
    long disagreement = path.bound().disagreementNanos();
    return message(path.bound(), disagreement > 0 ? State.STATE_DISAGREE : State.STATE_CONSISTENT)
        .addAllVia(via)
        .setDisagreementNanos(disagreement)
        .setSummary(
            (disagreement > 0 ? disagreement(disagreement) : "")
                + describe(path.bound())
                + " This follows from calls"
                + through
                + ".")
        .build();
  }

  private ClockOffset.Builder message(Bound bound, State state) {
    ClockOffset.Builder message =
        ClockOffset.newBuilder()
            .setHost(host.name())
            .setHostCluster(host.cluster())
            .setPeer(peer.name())
            .setPeerCluster(peer.cluster())
            .setState(state)
            .setBoundText(bound.text());
    if (bound.hasMin()) {
      message.setMinNanos(bound.minNanos());
    }
    if (bound.hasMax()) {
      message.setMaxNanos(bound.maxNanos());
    }
    return message;
  }

  private ClockWindow window(Window window, Bound bound) {
    ClockWindow.Builder message =
        ClockWindow.newBuilder()
            .setRange(TimeRanges.of(startOf(window.firstStep()), startOf(window.lastStep() + 1)))
            .setContradictory(bound.isEmpty())
            .setCallCount(window.evidence().calls())
            .setDisagreementNanos(window.measured().disagreementNanos());
    if (bound.hasMin() && !bound.isEmpty()) {
      message.setMinNanos(bound.minNanos());
    }
    if (bound.hasMax() && !bound.isEmpty()) {
      message.setMaxNanos(bound.maxNanos());
    }
    return message.build();
  }

  private long startOf(int step) {
    long length = scan.range().endUnixNanos() - scan.range().startUnixNanos();
    return scan.range().startUnixNanos() + Math.min(length, step * scan.stepNanos());
  }

  private static String disagreement(long nanos) {
    return "The clocks were at least %s apart. "
        .formatted(HumanUnits.latency(nanos, RoundingMode.DOWN));
  }

  private String describe(Bound bound) {
    return "The clock of %s minus that of %s is %s.%s"
        .formatted(
            peer.name(),
            host.name(),
            bound.text(),
            bound.hasMin() && bound.hasMax()
                ? ""
                : " The other limit needs completed calls, or messages in the other direction.");
  }

  private String contradiction(Window window) {
    return "No offset fits the calls from %s: a clock changed, or spans have wrong times."
        .formatted(
            Instant.EPOCH.plusNanos(startOf(window.firstStep())).truncatedTo(ChronoUnit.SECONDS));
  }

  private Optional<String> suspicion(Evidence total) {
    return suspicion(peer, total.peerEnds()).or(() -> suspicion(host, total.hostEnds()));
  }

  private static Optional<String> suspicion(Name server, Evidence.Ends ends) {
    if (ends.count() < SUSPECT_CALLS_MIN
        || (double) ends.late() < SUSPECT_SHARE_MIN * (double) ends.count()) {
      return Optional.empty();
    }
    return Optional.of(
        (" Server spans on %s end about %s after their client spans:"
                + " its clock is ahead, or it works after responding.")
            .formatted(
                server.name(),
                HumanUnits.latency(ends.lateNanos() / ends.late(), RoundingMode.HALF_UP)));
  }
}
