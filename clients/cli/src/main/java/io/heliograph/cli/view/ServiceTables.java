package io.heliograph.cli.view;

import io.heliograph.api.v1.GetOperationMetricsResponse;
import io.heliograph.api.v1.GraphNode;
import io.heliograph.api.v1.ListServicesResponse;
import io.heliograph.api.v1.OperationMetrics;
import io.heliograph.api.v1.Service;
import io.heliograph.api.v1.ServiceCalls;
import io.heliograph.api.v1.SubjectState;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.cli.query.States;
import io.heliograph.cli.text.Formats;
import io.heliograph.cli.text.Listing;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Tables of services, their operations, and the calls between services. */
public final class ServiceTables {

  private static final DateTimeFormatter CLOCK =
      DateTimeFormatter.ofPattern("HH:mm").withZone(ZoneOffset.UTC);

  private ServiceTables() {}

  /**
   * @param response a response with metrics
   * @param range the range of the metrics, with both bounds set
   */
  public static Listing services(ListServicesResponse response, States states, TimeRange range) {
    Listing list =
        new Listing(
            "services",
            "~SERVICE",
            "+REQUESTS",
            "+PER SEC",
            ">ERRORS",
            ">P50",
            ">P99",
            "+STORED SPANS",
            "~STATE");
    // Not by error ratio: a quiet caller with 5 failures in 5 requests would displace their cause.
    Comparator<Service> order =
        Comparator.comparingLong(service -> -service.getRequests().getSpanCount());
    for (Service service : response.getServicesList().stream().sorted(order).toList()) {
      SpanTotals totals = new SpanTotals(service.getRequests(), range);
      list.row(
          states.of(service).filter(States::isAbnormal).isPresent(),
          Formats.printable(service.getName()),
          Long.toString(service.getRequests().getSpanCount()),
          totals.rate(),
          totals.errors(),
          totals.p50(),
          totals.p99(),
          Long.toString(service.getSpanCount()),
          states.of(service).map(ServiceTables::state).orElse(""));
    }
    return list;
  }

  /**
   * @param response a response with a single step that covers the whole range
   */
  public static Listing operations(
      GetOperationMetricsResponse response, States states, TimeRange range) {
    Listing list =
        new Listing(
            "operations", "~OPERATION", "KIND", "+PER SEC", ">ERRORS", ">P50", ">P99", "~STATE");
    for (OperationMetrics operation : response.getOperationsList()) {
      SpanTotals totals = new SpanTotals(operation.getSteps(0).getMetrics(), range);
      list.row(
          states.of(operation).filter(States::isAbnormal).isPresent(),
          Formats.printable(operation.getName()),
          Formats.spanKind(operation.getKind()),
          totals.rate(),
          totals.errors(),
          totals.p50(),
          totals.p99(),
          states.of(operation).map(ServiceTables::state).orElse(""));
    }
    return list;
  }

  /** Such as "failing since 06:16: 11 % errors in the last 1 min", and the evidence. */
  static String state(SubjectState state) {
    String text = Formats.words(state.getState());
    if (state.getSinceUnixNano() != 0) {
      text +=
          (state.getState() == SubjectState.State.STATE_RECOVERED ? " at " : " since ")
              + CLOCK.format(Instant.EPOCH.plusNanos(state.getSinceUnixNano()));
    }
    String reason = state.getReason().isEmpty() ? "" : ": " + state.getReason();
    String evidence = state.getEvidence().isEmpty() ? "" : " (" + state.getEvidence() + ")";
    return Formats.printable(text + reason + evidence);
  }

  /**
   * The calls to abnormal callees come first. They keep the server's order, the most frequent
   * first.
   *
   * @param stateOf returns the state of a callee, if it is known
   */
  public static Listing calls(
      List<ServiceCalls> edges,
      Function<GraphNode, Optional<SubjectState>> stateOf,
      TimeRange range) {
    Listing list =
        new Listing("calls", "~FROM", "~TO", "+PER SEC", ">ERRORS", ">P50", ">P99", "CALLEE");
    for (ServiceCalls calls : edges) {
      SpanTotals totals = new SpanTotals(calls.getMetrics(), range);
      Optional<SubjectState> abnormal = stateOf.apply(calls.getTo()).filter(States::isAbnormal);
      list.row(
          abnormal.isPresent(),
          node(calls.getFrom()),
          node(calls.getTo()),
          totals.rate(),
          totals.errors(),
          totals.p50(),
          totals.p99(),
          abnormal.map(state -> Formats.words(state.getState())).orElse(""));
    }
    return list.withOptionalLastColumn();
  }

  static String node(GraphNode node) {
    String name =
        Formats.printable(node.getName()) + (node.getOutsideScope() ? " (outside your scope)" : "");
    return switch (node.getType()) {
      case TYPE_DATABASE -> "database " + name;
      case TYPE_MESSAGING -> "queue " + name;
      case TYPE_EXTERNAL -> "external " + name;
      case TYPE_SERVICE, TYPE_UNSPECIFIED, UNRECOGNIZED -> name;
    };
  }
}
