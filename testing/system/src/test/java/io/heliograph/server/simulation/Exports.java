package io.heliograph.server.simulation;

import static io.heliograph.testkit.otlp.OtlpValues.attribute;
import static io.heliograph.testkit.otlp.OtlpValues.text;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Maps;
import com.google.protobuf.Message;
import io.heliograph.server.simulation.KnownTraffic.Emitted;
import io.heliograph.server.simulation.KnownTraffic.Sender;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceRequest;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.resource.v1.Resource;
import io.opentelemetry.proto.trace.v1.Span;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;

/** The exports of {@link KnownTraffic}, and the tick in which each arrives. Immutable. */
final class Exports {

  static final Duration TICK = Duration.ofSeconds(10);
  static final int TICKS_PER_MINUTE = 6;

  /** Every export arrives in an earlier tick. */
  static final int TICKS = 13 * TICKS_PER_MINUTE;

  private final KnownTraffic traffic;
  private final Set<Hazard> hazards;
  private final SplittableRandom random;
  private final Map<Emitted, Integer> firstTicks = new HashMap<>();
  private final ListMultimap<Integer, Message> arrivals = ArrayListMultimap.create();

  Exports(KnownTraffic traffic, Set<Hazard> hazards, SplittableRandom random) {
    this.traffic = traffic;
    this.hazards = hazards;
    this.random = random;
    traffic.emitted().stream()
        .collect(
            groupingBy(
                one -> hazards.contains(Hazard.SPLIT) ? one.sender() : Sender.GATEWAY,
                LinkedHashMap::new,
                toList()))
        .values()
        .forEach(this::export);
    for (int tick = 0; tick < TICKS; tick++) {
      Collections.shuffle(arrivals.get(tick), random);
    }
  }

  List<Message> arrivingIn(int tick) {
    return List.copyOf(arrivals.get(tick));
  }

  /** The tick's time at which the last of some items has arrived. */
  Instant arrivalOf(Predicate<Emitted> isWanted) {
    int tick = Collections.max(Maps.filterKeys(firstTicks, isWanted::test).values());
    return traffic.start.plus(TICK.multipliedBy(tick));
  }

  /** Exports the items of one Collector. A late one is cut off before the outage. */
  private void export(List<Emitted> items) {
    int cutOff = random.nextInt(TICKS_PER_MINUTE, traffic.outageMinute() * TICKS_PER_MINUTE);
    int reconnected = hazards.contains(Hazard.LATE) ? cutOff + random.nextInt(24, 45) : cutOff;
    items.stream()
        .collect(groupingBy(this::tickOf, LinkedHashMap::new, toList()))
        .forEach((ready, batch) -> {
          int sent = ready + (hazards.contains(Hazard.SPLIT) ? random.nextInt(4) : 0);
          deliver(sent >= cutOff ? Math.max(sent, reconnected) : sent, batch);
        });
  }

  private void deliver(int tick, List<Emitted> batch) {
    send(tick, batch);
    if (hazards.contains(Hazard.RETRIED) && random.nextBoolean()) {
      send(tick + random.nextInt(12), batch);
    }
    if (hazards.contains(Hazard.BATCHED_AGAIN)) {
      List<Emitted> again = new ArrayList<>(batch);
      Collections.shuffle(again, random);
      send(tick + random.nextInt(12), again.subList(0, random.nextInt(again.size() + 1)));
    }
  }

  /** The first tick that begins after an item's time. */
  private int tickOf(Emitted item) {
    return Math.toIntExact(traffic.start.until(item.time()).dividedBy(TICK)) + 1;
  }

  private void send(int tick, List<Emitted> batch) {
    ExportTraceServiceRequest.Builder spans = ExportTraceServiceRequest.newBuilder();
    ExportLogsServiceRequest.Builder logs = ExportLogsServiceRequest.newBuilder();
    for (Emitted one : batch) {
      firstTicks.merge(one, tick, Math::min);
      Resource.Builder resource =
          Resource.newBuilder()
              .addAttributes(attribute("service.name", text(one.sender().service)))
              .addAttributes(attribute("process.command", text(one.sender().name())));
      if (one.item() instanceof Span span) {
        spans.addResourceSpansBuilder().setResource(resource).addScopeSpansBuilder().addSpans(span);
      } else {
        logs.addResourceLogsBuilder()
            .setResource(resource)
            .addScopeLogsBuilder()
            .addLogRecords((LogRecord) one.item());
      }
    }
    for (Message request : List.of(spans.build(), logs.build())) {
      if (request.getSerializedSize() > 0) {
        arrivals.put(tick, request);
      }
    }
  }
}
