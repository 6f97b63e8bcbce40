package io.heliograph.receiver.profile;

import io.heliograph.base.profile.Origin;
import io.heliograph.base.profile.Profile;
import io.heliograph.base.profile.ProfileType;
import io.heliograph.base.profile.wire.ProfileException;
import io.heliograph.receiver.profile.jfr.JfrChunk;
import io.heliograph.receiver.profile.jfr.JfrObject;
import io.opentelemetry.proto.common.v1.KeyValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads a recording into a profile for each chunk and type. It decodes only samples and their
 * settings, so the command line, the system properties and the environment in a recording never
 * leave it. Confined to one thread.
 */
final class JfrReader {
  private static final String EXECUTION = "jdk.ExecutionSample";
  private static final String CPU_TIME = "jdk.CPUTimeSample";
  private static final String WALL_CLOCK = "profiler.WallClockSample";
  private static final String ALLOCATION = "jdk.ObjectAllocationSample";
  private static final String NEW_TLAB = "jdk.ObjectAllocationInNewTLAB";
  private static final String OUTSIDE_TLAB = "jdk.ObjectAllocationOutsideTLAB";
  private static final String MONITOR = "jdk.JavaMonitorEnter";
  private static final String PARK = "jdk.ThreadPark";
  private static final Set<String> EVENTS =
      Set.of(
          JfrSettings.EVENT,
          EXECUTION,
          CPU_TIME,
          WALL_CLOCK,
          ALLOCATION,
          NEW_TLAB,
          OUTSIDE_TLAB,
          MONITOR,
          PARK);

  private static final Measure CPU = Measure.of(Measure.CPU, 0);
  private static final Measure ALLOCATED = Measure.of(Measure.ALLOCATED, 0);
  private static final Measure MUTEX_COUNT =
      Measure.of(ProfileType.sum("mutex_count", ProfileType.COUNT), 0);
  private static final Measure MUTEX_DURATION =
      Measure.of(ProfileType.sum("mutex_duration", ProfileType.NANOSECONDS), 0);
  private static final Measure BLOCK_COUNT =
      Measure.of(ProfileType.sum("block_count", ProfileType.COUNT), 0);
  private static final Measure BLOCK_DURATION =
      Measure.of(ProfileType.sum("block_duration", ProfileType.NANOSECONDS), 0);

  private final Translation translation;
  private final Origin origin;
  private final JfrLabels contexts;
  private final JfrSettings settings = new JfrSettings();
  private final List<Profile> profiles = new ArrayList<>();

  JfrReader(Translation translation, Origin origin, JfrLabels contexts) {
    this.translation = translation;
    this.origin = origin;
    this.contexts = contexts;
  }

  List<Profile> read(byte[] file) {
    return ProfileException.reading(
        "JFR",
        "",
        () -> {
          JfrChunk.forEach(
              translation.unpack(file),
              EVENTS,
              translation.budget(),
              chunk -> new ChunkReader(chunk).read());
          return profiles;
        });
  }

  /** The fields of an event that decide its attributes. */
  private record Context(@Nullable JfrObject thread, long contextId, long spanName) {}

  private final class ChunkReader {
    private final JfrChunk chunk;
    private final Set<String> present = new HashSet<>();
    private final JfrStacks stacks = new JfrStacks(translation);
    private final Map<Context, SampleLabels.Labels> labels = new HashMap<>();
    private final Map<Measure, ProfileBuilder> builders = new LinkedHashMap<>();

    ChunkReader(JfrChunk chunk) {
      this.chunk = chunk;
    }

    void read() {
      for (JfrObject event : chunk.events()) {
        present.add(event.typeName());
        if (event.typeName().equals(JfrSettings.EVENT)) {
          settings.add(event);
        }
      }
      chunk.events().forEach(this::read);
      builders
          .values()
          .forEach(builder ->
              builder.finish(origin, chunk.startUnixNanos(), chunk.durationNanos(), profiles));
    }

    private void read(JfrObject event) {
      switch (event.typeName()) {
        case EXECUTION ->
            add(event, settings.ofExecutionSample(event, present.contains(CPU_TIME)), 1);
        case WALL_CLOCK -> add(event, settings.ofWallSample(), event.number("samples"));
        case CPU_TIME -> add(event, CPU, event.number("samplingPeriod"));
        case ALLOCATION -> add(event, ALLOCATED, event.number("weight"));
        case NEW_TLAB, OUTSIDE_TLAB -> {
          // The JDK draws its allocation samples from these events, so both would count the bytes
          // twice.
          if (!present.contains(ALLOCATION)) {
            // The object that needed a new buffer stands for all objects in that buffer.
            add(
                event,
                ALLOCATED,
                Math.max(event.number("tlabSize"), event.number("allocationSize")));
          }
        }
        case MONITOR -> addWait(event, MUTEX_COUNT, MUTEX_DURATION);
        case PARK -> addWait(event, BLOCK_COUNT, BLOCK_DURATION);
        default -> {}
      }
    }

    private void addWait(JfrObject event, Measure count, Measure duration) {
      add(event, count, 1);
      // The ticks of two cores can differ slightly, which makes a short wait negative.
      add(event, duration, Math.max(0, chunk.nanos(event.number("duration"))));
    }

    private void add(JfrObject event, Measure measure, long value) {
      JfrObject sampled = event.object("sampledThread");
      Context context =
          new Context(
              sampled == null ? event.object("eventThread") : sampled,
              event.number("contextId"),
              event.number("spanName"));
      builders
          .computeIfAbsent(measure, _ -> new ProfileBuilder(translation.budget(), measure))
          .add(
              stacks.of(event),
              labels.computeIfAbsent(context, this::labels).withSpan(event.number("spanId")),
              chunk.unixNanos(event.number("startTime")),
              value);
    }

    private SampleLabels.Labels labels(Context context) {
      List<KeyValue> all = contexts.of(context.contextId, context.spanName);
      JfrObject thread = context.thread;
      if (thread != null) {
        String javaName = thread.text("javaName");
        String name = javaName.isEmpty() ? thread.text("osName") : javaName;
        if (!name.isEmpty()) {
          all.add(SampleLabels.text("thread.name", name));
        }
      }
      return translation.labels().of(all);
    }
  }
}
