package io.heliograph.bench.cause;

import com.google.common.base.Splitter;
import io.heliograph.bench.cause.RecordedDay.LogRow;
import io.heliograph.bench.cause.RecordedDay.SpanRow;
import io.heliograph.detection.DurationCounts;
import io.heliograph.detection.Operation;
import io.heliograph.detection.Operation.Role;
import io.heliograph.detection.Step;
import io.heliograph.exceptions.ErrorPattern;
import io.heliograph.wire.Slice;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * The recordings of one system on one day as steps of anomaly detection, with the features that a
 * server computes. The times of the steps have no meaning.
 */
public record RecordedSteps(List<Step> healthy, List<FaultSteps> faults) {

  private static final int SERVER = 2;
  private static final int FAULT_SECONDS = 180;

  /**
   * The wholly recorded steps after an injection.
   *
   * @param root the service into which the fault was injected
   */
  public record FaultSteps(String root, String kind, List<Step> steps) {}

  /** Reads all days of a directory. */
  public static List<RecordedSteps> read(Path directory) throws IOException {
    List<RecordedSteps> days = new ArrayList<>();
    for (List<RecordedFault> recordings : RecordedDay.labels(directory).values()) {
      days.add(of(RecordedDay.read(directory, recordings)));
    }
    return days;
  }

  private static RecordedSteps of(RecordedDay day) {
    Counter counter = new Counter();
    day.recordings().forEach(one -> counter.addSpans(one.name(), day.spans().get(one.name())));
    day.logs().forEach(counter::addRecord);
    return new RecordedSteps(
        day.healthyPieces().stream()
            .map(one -> counter.step(one.recording(), one.fromSecond()))
            .toList(),
        day.faults().stream()
            .map(fault ->
                new FaultSteps(
                    fault.root(),
                    fault.kind(),
                    stepsAfterInjection(fault)
                        .mapToObj(second -> counter.step(fault.name(), second))
                        .toList()))
            .toList());
  }

  private static IntStream stepsAfterInjection(RecordedFault fault) {
    return Splitter.on(' ')
        .splitToStream(fault.covered())
        .map(part -> Splitter.on(':').splitToStream(part).mapToInt(Integer::parseInt).toArray())
        .flatMapToInt(ends ->
            IntStream.iterate(0, second -> second < FAULT_SECONDS, second -> second + Step.SECONDS)
                .filter(second -> ends[0] <= second && second + Step.SECONDS <= ends[1] + 1));
  }

  /** Counts spans and log records by recording and step. */
  private static final class Counter {

    private final Map<Slot, Map<Operation, Step.Counts>> counts = new HashMap<>();
    private final Set<Step.Call> calls = new LinkedHashSet<>();
    private final ErrorPattern patterns = new ErrorPattern();

    private record Slot(String recording, long number) {}

    void addSpans(String recording, List<SpanRow> spans) {
      Map<List<Long>, SpanRow> byId = new HashMap<>();
      spans.forEach(span -> byId.put(List.of(span.trace(), span.id()), span));
      for (SpanRow span : spans) {
        if (span.kind() == SERVER) {
          int bucket = DurationCounts.bucketOf(span.durationMicros() / 1e6);
          Operation operation = new Operation(span.service(), span.name(), "");
          add(
              recording,
              end(span),
              call(operation, span.durationMicros(), DurationCounts.of(bucket, 1)));
          SpanRow client = byId.get(List.of(span.trace(), span.parent()));
          if (client != null) {
            addCall(recording, client, span);
          }
        }
      }
    }

    private void addCall(String recording, SpanRow client, SpanRow server) {
      calls.add(new Step.Call(client.service(), server.service()));
      long micros = client.durationMicros();
      Operation call = Role.CALL.of(client.service(), server.service());
      Operation network = Role.NETWORK.of(server.service(), client.service());
      add(recording, end(client), call(call, micros, DurationCounts.NONE));
      add(
          recording,
          end(client),
          call(network, micros - server.durationMicros(), DurationCounts.NONE));
    }

    void addRecord(String recording, LogRow record) {
      if (record.level().equals("ERROR")) {
        String pattern = patterns.of(new Slice().wrapUtf8(record.body())).utf8();
        add(
            recording,
            record.millis() * 1_000,
            new Step.Counts(Role.ERROR_PATTERN.of(record.service(), pattern), 1, 0, 0));
      }
    }

    private static long end(SpanRow span) {
      return span.traceMicros() + span.offsetMicros() + span.durationMicros();
    }

    /** The recordings have no span status. */
    private static Step.Counts call(Operation operation, long micros, DurationCounts durations) {
      return new Step.Counts(operation, 1, 0, Math.log(Math.max(1, micros) / 1e3), durations);
    }

    private void add(String recording, long micros, Step.Counts added) {
      counts
          .computeIfAbsent(
              new Slot(recording, Math.floorDiv(micros, Step.SECONDS * 1_000_000L)),
              _ -> new TreeMap<>())
          .merge(added.operation(), added, Step.Counts::plus);
    }

    Step step(String recording, int second) {
      Slot slot = new Slot(recording, Math.floorDiv(second, Step.SECONDS));
      return new Step(
          0,
          List.copyOf(counts.getOrDefault(slot, Map.of()).values()),
          List.copyOf(calls),
          List.of());
    }
  }
}
