package io.heliograph.analysis.profile;

import com.google.protobuf.ByteString;
import io.heliograph.base.profile.ProfileType;
import io.heliograph.profilestore.query.MergedStacks;
import io.heliograph.profilestore.query.StackTree;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.wire.WireType;
import io.heliograph.wire.WireWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPOutputStream;

/**
 * Writes a merged profile in the format of pprof's {@code profile.proto}, with one location for
 * each function.
 */
final class PprofWriter {
  private static final int SAMPLE_TYPES = nested(1);
  private static final int SAMPLES = nested(2);
  private static final int LOCATIONS = nested(4);
  private static final int FUNCTIONS = nested(5);
  private static final int STRINGS = nested(6);
  private static final int TIME = integer(9);
  private static final int DURATION = integer(10);
  private static final int COMMENTS = integer(13);

  private final WireWriter out = new WireWriter();
  private final Map<String, Integer> strings = new LinkedHashMap<>(Map.of("", 0));

  private PprofWriter() {}

  private static int nested(int field) {
    return field << WireType.BITS | WireType.LENGTH_DELIMITED;
  }

  private static int integer(int field) {
    return field << WireType.BITS | WireType.VARINT;
  }

  /** Returns the file, compressed with gzip. */
  static ByteString write(
      MergedProfile profile, TimeRange range, List<String> comments, SearchBudget budget) {
    PprofWriter writer = new PprofWriter();
    writer.writeHeader(profile.type(), range, comments);
    writer.writeStacks(profile.stacks(), budget);
    writer.strings.keySet().forEach(text -> writer.out.string(STRINGS, text));
    ByteString.Output file = ByteString.newOutput();
    try (OutputStream gzip = new GZIPOutputStream(file)) {
      gzip.write(writer.out.array(), 0, writer.out.size());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return file.toByteString();
  }

  private int string(String text) {
    return strings.computeIfAbsent(text, _ -> strings.size());
  }

  private void writeHeader(ProfileType type, TimeRange range, List<String> comments) {
    out.begin(SAMPLE_TYPES)
        .varint(integer(1), string(type.name()))
        .varint(integer(2), string(type.unit()))
        .end();
    out.varint(TIME, range.startUnixNanos())
        .varint(DURATION, range.endUnixNanos() - range.startUnixNanos());
    comments.forEach(comment -> out.varint(COMMENTS, string(comment)));
  }

  /**
   * Visits the nodes by name, so that the file does not depend on the order of pages and shards.
   */
  private void writeStacks(MergedStacks stacks, SearchBudget budget) {
    CallGraph graph = new CallGraph(stacks);
    int[] ids = new int[stacks.names().size()];
    int lastId = 0;
    Deque<Integer> pending = new ArrayDeque<>(List.of(StackTree.ROOT));
    while (!pending.isEmpty()) {
      int node = pending.pop();
      int function = stacks.function(node);
      if (node != StackTree.ROOT && ids[function] == 0) {
        ids[function] = ++lastId;
        writeFunction(lastId, stacks.name(node), stacks.files().get(function));
      }
      long value = Math.round(stacks.values()[node]);
      if (value > 0) {
        // An ID takes up to 3 bytes, in a buffer that doubles.
        budget.reserve(8L * graph.depth(node));
        budget.checkTimeToFinish();
        out.begin(SAMPLES).begin(nested(1));
        for (int frame = node; frame != StackTree.ROOT; frame = stacks.parent(frame)) {
          out.varintValue(ids[stacks.function(frame)]);
        }
        out.end().varint(integer(2), value).end();
      }
      graph
          .children(node)
          .boxed()
          .sorted(Comparator.comparing(stacks::name))
          .forEach(pending::push);
    }
  }

  private void writeFunction(int id, String name, String file) {
    out.begin(FUNCTIONS)
        .varint(integer(1), id)
        .varint(integer(2), string(name))
        .varint(integer(4), string(file))
        .end();
    out.begin(LOCATIONS).varint(integer(1), id).begin(nested(4)).varint(integer(1), id).end().end();
  }
}
