package io.heliograph.server.simulation;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.Maps;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.heliograph.ingestlog.Signal;
import io.heliograph.server.simulation.Model.Token;
import io.heliograph.server.simulation.RemovalOperations.Delete;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Compares the servers with the model after a step. Confined to one thread. */
final class Checks {

  private static final Pattern TIME = Pattern.compile("\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z");

  /** The model notes a change's time before its request, and a loaded machine may delay that. */
  private static final Duration REQUEST_TIME_MAX = Duration.ofSeconds(5);

  /** An ordinary step queries one in this many routes. */
  private static final int ROUTE_STRIDE = 30;

  private final World world;
  private final Model model;
  private int step;
  private boolean hasSizeLimitAlerted;

  Checks(World world) {
    this.world = world;
    this.model = world.model;
  }

  void after(Operation operation, boolean isLast) throws Exception {
    step++;
    hasSizeLimitAlerted |= !model.sizeLimited.isEmpty() && isSizeLimitAlerting();
    for (Signal signal : Signal.values()) {
      Contents contents = world.read(signal);
      model.expire(world.now());
      model.items.stream()
          .filter(item -> item.signal == signal)
          .forEach(item -> checkItem(item, contents));
    }
    // The other routes only translate native RPCs.
    checkRoutes(route ->
        isLast
            || (operation instanceof Delete && route.startsWith("heliograph."))
            || (route.hashCode() + step) % ROUTE_STRIDE == 0);
    model.tokens.forEach(this::checkToken);
    Invariant.ONE_WRITER.require(
        world.bucket.foreignWrites().isEmpty(),
        "a copy wrote to production's archive: %s",
        world.bucket.foreignWrites());
  }

  private boolean isSizeLimitAlerting() {
    JsonNode status = world.client().call("RetentionService/GetRetentionStatus", "");
    return status.path("blockers").toString().contains("size limit");
  }

  private void checkItem(Item item, Contents contents) {
    List<Long> values = contents.valuesOf(item);
    Invariant.STAYS_DELETED.require(
        values.isEmpty() || !model.deletions.containsKey(item.batch), "%s has returned", item);
    Invariant.STORED_ONCE.require(
        values.size() <= 1, "%s is returned %d times", item, values.size());
    if (item.state == Item.State.REMOVABLE
        || contents.hasOnce(item)
        || contents.lacksEvictedData()) {
      return;
    }
    if (item.state == Item.State.LOST) {
      requireReport(
          "the loss of " + item,
          item.received,
          contents.isComplete() ? List.of() : contents.warnings());
      return;
    }
    Invariant.STORED_ONCE.require(
        values.isEmpty() && model.sizeLimited.contains(item.signal),
        "%s has the values %s at %s (expected: [%d]); warnings: %s",
        item,
        values,
        world.now(),
        item.value,
        contents.warnings());
    Invariant.LOSS_REPORTED.require(
        hasSizeLimitAlerted || !model.retention.isProtected(item, world.now()),
        "a size limit took %s without an alert, although a rule keeps it",
        item);
    item.state = Item.State.REMOVABLE;
  }

  private void checkRoutes(Predicate<String> isSelected) throws Exception {
    if (model.deletions.isEmpty()) {
      return;
    }
    Map<String, String> responses =
        new Routes(world.client(), model.deletions.lastEntry().getKey(), world.now())
            .query(isSelected);
    for (Batch batch : model.deletions.keySet()) {
      Set<String> routes =
          Maps.filterValues(responses, response -> response.contains(batch.secret())).keySet();
      Invariant.STAYS_DELETED.require(
          routes.isEmpty(), "the secret of batch %d appears in %s", batch.number(), routes);
    }
  }

  private void checkToken(int number, Token token) {
    boolean works = isAccepted(world.client().as(token.secret()));
    if (model.revocations.containsKey(number)) {
      Invariant.STAYS_DELETED.require(!works, "the revoked token %d works", number);
    } else {
      Invariant.STORED_ONCE.require(works, "the valid token %d is rejected", number);
    }
  }

  /** Whether a client can query or send. */
  static boolean isAccepted(Client client) {
    return isAuthenticated(() -> client.call("DocumentService/ListDocuments", ""))
        || isAuthenticated(() -> client.send(ExportLogsServiceRequest.getDefaultInstance()));
  }

  private static boolean isAuthenticated(Runnable request) {
    try {
      request.run();
      return true;
    } catch (StatusRuntimeException e) {
      if (e.getStatus().getCode() != Status.Code.UNAUTHENTICATED) {
        throw e;
      }
      return false;
    }
  }

  /** Requires a warning that names a range around a time. */
  static void requireReport(String subject, Instant time, List<String> warnings) {
    Invariant.LOSS_REPORTED.require(
        warnings.stream().anyMatch(warning -> covers(warning, time)),
        "no warning covers %s at %s: %s",
        subject,
        time,
        warnings);
  }

  private static boolean covers(String warning, Instant time) {
    List<Instant> bounds =
        TIME.matcher(warning).results().map(found -> Instant.parse(found.group())).toList();
    return bounds.size() >= 2
        && bounds.getFirst().isBefore(time.plus(REQUEST_TIME_MAX))
        && bounds.getLast().isAfter(time);
  }
}
