package io.heliograph.analysis.schedule;

import com.google.common.base.Preconditions;
import com.google.common.math.LongMath;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.JsonFormat;
import io.heliograph.api.v1.StoredActivities;
import io.heliograph.api.v1.StoredActivity;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.CorruptBytesException;
import io.heliograph.base.tenant.ServiceId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

/**
 * The content of one document of activities; see docs/format/activity.md. Immutable.
 *
 * @param until spans that started before these Unix nanoseconds have been read
 */
record ActivityDocument(long until, Map<ActivityKey, Activity> activities) {

  static final String KIND = "service-activity";
  static final ActivityDocument EMPTY = new ActivityDocument(0, Map.of());

  private static final int VERSION = 1;
  private static final long MICROSECOND = 1_000;
  private static final int SLOTS_MAX = (int) (Long.MAX_VALUE / Activity.SLOT / 2);

  /** The sum of all slots must not overflow when periods are joined. */
  private static final long SPANS_PER_SLOT_MAX = Long.MAX_VALUE / 2 / SLOTS_MAX;

  /**
   * @throws IllegalArgumentException if it is corrupt, or has another version
   */
  static ActivityDocument parse(String json) {
    var stored =
        ParsedDocuments.merge(
            JsonFormat.parser().ignoringUnknownFields(), json, StoredActivities.newBuilder());
    Preconditions.checkArgument(
        stored.getVersion() == VERSION, "version %s (expected: %s)", stored.getVersion(), VERSION);
    Map<ActivityKey, Activity> all = new LinkedHashMap<>();
    for (StoredActivity one : stored.getActivitiesList()) {
      ServiceId service = new ServiceId(one.getNamespace(), one.getService());
      all.put(
          new ActivityKey(service, one.getEnvironment(), one.getWork(), one.getOperation()),
          decode(one.getPeriods().toByteArray()));
    }
    return new ActivityDocument(stored.getUntilUnixNano(), all);
  }

  static Activity decode(byte[] bytes) {
    ByteInput in = new ByteInput(bytes);
    List<Period> periods = new ArrayList<>();
    try {
      int end = 0;
      do {
        int start = end + in.size("gap", SLOTS_MAX - end);
        end = start + in.size("length", SLOTS_MAX - start);
        Period one =
            new Period(
                start * Activity.SLOT,
                end * Activity.SLOT,
                in.varint(),
                in.varint(),
                LongMath.saturatedMultiply(in.varint(), MICROSECOND));
        Preconditions.checkArgument(
            end > start
                && one.count() > 0
                && one.count() / (end - start) <= SPANS_PER_SLOT_MAX
                && one.errors() >= 0
                && one.errors() <= one.count()
                && one.durationNanos() >= 0
                && one.durationNanos() < Long.MAX_VALUE,
            "corrupt period: %s",
            one);
        periods.add(one);
      } while (in.remaining() > 0);
    } catch (CorruptBytesException e) {
      throw new IllegalArgumentException("corrupt periods: " + e.getMessage(), e);
    }
    return new Activity(List.copyOf(periods));
  }

  static byte[] encode(Activity activity) {
    ByteOutput out = new ByteOutput(8 * activity.periods().size());
    long end = 0;
    for (Period one : activity.periods()) {
      out.varint((one.start() - end) / Activity.SLOT);
      out.varint(one.nanos() / Activity.SLOT);
      out.varint(one.count());
      out.varint(one.errors());
      out.varint(one.durationNanos() / MICROSECOND);
      end = one.end();
    }
    return out.toByteArray();
  }

  /** Replaces each activity, and drops those that become empty. */
  ActivityDocument map(BiFunction<ActivityKey, Activity, Activity> change) {
    Map<ActivityKey, Activity> changed = new LinkedHashMap<>(activities);
    changed.replaceAll(change);
    changed.values().removeIf(Activity::isEmpty);
    return new ActivityDocument(until, changed);
  }

  String json() {
    var stored = StoredActivities.newBuilder().setVersion(VERSION).setUntilUnixNano(until);
    activities.forEach((key, activity) ->
        stored
            .addActivitiesBuilder()
            .setNamespace(key.service().namespace())
            .setService(key.service().name())
            .setEnvironment(key.environment())
            .setWork(key.work())
            .setOperation(key.operation())
            .setPeriods(ByteString.copyFrom(encode(activity))));
    try {
      return JsonFormat.printer().omittingInsignificantWhitespace().print(stored);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("failed to serialize activities as JSON", e);
    }
  }
}
