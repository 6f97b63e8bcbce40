package io.heliograph.analysis.errors.scan;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * The recordings of one variant in one slice, or a sample of them. Recordings of the same exception
 * stay apart, because a query's range may contain only one. Confined to one thread.
 */
final class VariantSample {

  private static final int IS_LOG = 1;
  private static final int HAS_TRACE = 2;
  private static final int HAS_CONTENT = 4;
  private static final int HAS_WEIGHT = 8;
  private static final int FLAG_BITS = 4;

  private final List<Recording> recordings = new ArrayList<>();

  /** The sample has one in 2^level exceptions. */
  private int level;

  /** The level that any query of all these recordings reaches; at most {@link #level}. */
  private int requiredLevel;

  int level() {
    return level;
  }

  int requiredLevel() {
    return requiredLevel;
  }

  List<Recording> recordings() {
    return recordings;
  }

  void add(Recording recording) {
    if (level == 0 || recording.key().isSampled(level)) {
      recordings.add(recording);
    }
  }

  void add(VariantSample other) {
    raiseLevels(other.level, other.requiredLevel);
    other.recordings.forEach(this::add);
  }

  void raiseLevels(int newLevel, int newRequiredLevel) {
    requiredLevel = Math.max(requiredLevel, newRequiredLevel);
    if (newLevel > level) {
      level = newLevel;
      recordings.removeIf(recording -> !recording.key().isSampled(newLevel));
    }
  }

  /** Drops the recordings that no query of the whole slice would keep. */
  void limitToQuerySize() {
    while (recordings.size() > GroupSampler.EXCEPTIONS_MAX
        && recordings.stream().map(Recording::key).distinct().count()
            > GroupSampler.EXCEPTIONS_MAX) {
      raiseLevels(level + 1, level + 1);
    }
  }

  /** Halves the sample until it has at most this many recordings. */
  void limitTo(int size) {
    while (recordings.size() > size && level < Long.SIZE) {
      raiseLevels(level + 1, requiredLevel);
    }
  }

  /**
   * Writes the recordings that are in the deepest samples first, so that a reader can stop early.
   */
  void encodeRecordings(ByteOutput out) {
    List<List<Recording>> byLevel = new ArrayList<>();
    for (Recording recording : recordings) {
      int deepest = recording.key().deepestLevel();
      while (byLevel.size() <= deepest) {
        byLevel.add(new ArrayList<>());
      }
      byLevel.get(deepest).add(recording);
    }
    long time = 0;
    long content = 0;
    for (int deepest = byLevel.size() - 1; deepest >= 0; deepest--) {
      for (Recording recording : byLevel.get(deepest)) {
        Recording.Key key = recording.key();
        boolean hasContent = key.content() != content;
        boolean hasWeight = recording.samplingWeight() != 1;
        int flags =
            (recording.isInLog() ? IS_LOG : 0)
                | (key.hasTrace() ? HAS_TRACE : 0)
                | (hasContent ? HAS_CONTENT : 0)
                | (hasWeight ? HAS_WEIGHT : 0);
        out.varint(deepest << FLAG_BITS | flags);
        out.zigzag(recording.unixNanos() - time);
        if (hasContent) {
          out.u64(key.content());
        }
        if (key.hasTrace()) {
          out.u64(key.traceIdHigh());
          out.u64(key.traceIdLow());
        }
        out.u64(recording.spanId());
        if (hasWeight) {
          out.u64(Double.doubleToLongBits(recording.samplingWeight()));
        }
        time = recording.unixNanos();
        content = key.content();
      }
    }
  }

  /** Decodes the recordings that are in the sample of a level. */
  static void decodeRecordings(ByteInput in, int level, Consumer<Recording> recordings) {
    long time = 0;
    long content = 0;
    while (in.remaining() > 0) {
      int flags = in.size();
      if (flags >>> FLAG_BITS < level) {
        return;
      }
      time += in.zigzag();
      content = (flags & HAS_CONTENT) == 0 ? content : in.u64();
      Recording.Key key =
          (flags & HAS_TRACE) == 0
              ? new Recording.Key(0, 0, content, time)
              : new Recording.Key(in.u64(), in.u64(), content, 0);
      boolean isLog = (flags & IS_LOG) != 0;
      long spanId = in.u64();
      double weight = (flags & HAS_WEIGHT) == 0 ? 1 : Double.longBitsToDouble(in.u64());
      recordings.accept(new Recording(key, time, spanId, !isLog, isLog, 1, weight));
    }
  }
}
