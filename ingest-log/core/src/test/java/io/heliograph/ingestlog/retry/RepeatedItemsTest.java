package io.heliograph.ingestlog.retry;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.base.file.FileLinks;
import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.base.file.StoreSnapshot;
import io.heliograph.base.log.LogPosition;
import io.heliograph.base.process.ProcessBudget;
import io.heliograph.ingestlog.DeletionPayload;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.Signal;
import io.heliograph.ingestlog.TimeFrames;
import io.heliograph.testkit.fs.FaultFileSystem;
import io.heliograph.wire.ItemRewriter;
import io.heliograph.wire.OtlpTag;
import io.heliograph.wire.Slice;
import io.heliograph.wire.WireCursor;
import io.heliograph.wire.WireWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Spans and log records that are sent again in other requests. Each is known by its name. */
class RepeatedItemsTest {

  private final FaultFileSystem files = FaultFileSystem.create();
  private RetryFilter filter = new RetryFilter(files.path("/"));
  private long offset;

  @AfterEach
  void close() {
    filter.close();
  }

  @Test
  void spans_countOnce_inAnyBatchAndOrder() {
    assertThat(apply(spans("a", "b", "c"))).containsExactly("a", "b", "c");
    assertThat(apply(spans("d", "c", "a", "e", "d"))).containsExactly("d", "e");
    assertThat(apply(JoinedRequests.join(List.of(spans("b"), spans("f", "e"), spans("g", "f")))))
        .containsExactly("f", "g");
    assertThat(filter.filter(spans("g", "b"), new LogPosition(0, offset++))).isNull();
  }

  @Test
  void spanWithTheSameIds_isKept_ifAnythingElseDiffers() {
    byte[] span = span(1, "get");
    apply(frame(Signal.TRACES, "t", group("shop host", "http", span)));

    assertThat(apply(frame(Signal.TRACES, "t", group("host shop", "http", span)))).isEmpty();
    assertThat(apply(frame(Signal.TRACES, "t", group("cart host", "http", span)))).hasSize(1);
    assertThat(apply(frame(Signal.TRACES, "t", group("shop host", "grpc", span)))).hasSize(1);
    assertThat(apply(frame(Signal.TRACES, "u", group("shop host", "http", span)))).hasSize(1);
    assertThat(apply(frame(Signal.TRACES, "t", group("shop host", "http", span(1, "put")))))
        .containsExactly("put");
  }

  @Test
  void logRecords_countOnce_onlyWithAUid_whateverTheirObservedTime() {
    assertThat(apply(logs(record("a", "1", 5), record("b", "", 5), record("b", "", 5))))
        .containsExactly("a", "b", "b");
    assertThat(
            apply(
                logs(
                    record("b", "", 5),
                    record("a", "1", 6),
                    record("a", "2", 5),
                    record("c", "1", 5))))
        .containsExactly("b", "a", "c");
  }

  @Test
  void uid_isFound_atEveryOffset() {
    for (int shift = 0; shift < 8; shift++) {
      String resource = "k".repeat(shift);
      apply(frame(Signal.LOGS, "t", group(resource, "", record("", "1", 5))));

      assertThat(apply(frame(Signal.LOGS, "t", group(resource, "", record("", "1", 6))))).isEmpty();
    }
  }

  @Test
  void everyByteOfALongSpan_counts() {
    for (int at = 0; at < 300; at++) {
      String name = "a".repeat(at) + "b" + "a".repeat(299 - at);

      assertThat(apply(frame(Signal.TRACES, "t", group("shop", "", span(1, name))))).hasSize(1);
    }
  }

  @Test
  void replayAfterACrash_removesTheSameSpans_andLaterOnesAreStillRecognized() {
    List<IngestFrame> log = List.of(spans("a", "b"), spans("b", "c"), spans("c", "a"));
    List<List<String>> first = log.stream().map(this::apply).toList();

    filter.restore(filter.encode());
    offset = 0;

    assertThat(log.stream().map(this::apply)).isEqualTo(first);
    assertThat(apply(spans("d", "a"))).containsExactly("d");
  }

  @Test
  void deletion_andTheEndOfThePeriod_makeSpansNewAgain() {
    apply(spans("a", "b"));
    byte[] deletion = DeletionPayload.begin(Signal.TRACES).toByteArray();
    apply(new IngestFrame(FrameKind.DELETION, "t", 1, 1, deletion, 0, deletion.length, null));
    assertThat(apply(spans("b", "a"))).containsExactly("b", "a");

    apply(TimeFrames.frame(Instant.EPOCH.plus(DigestWindow.PERIOD)));
    assertThat(apply(spans("a"))).isEmpty();

    apply(TimeFrames.frame(Instant.EPOCH.plus(DigestWindow.PERIOD.multipliedBy(2))));
    assertThat(apply(spans("b"))).containsExactly("b");
  }

  @Test
  void spansInFiles_countOnce_inAnyOrder_afterARestartFromASnapshot(@TempDir Path root)
      throws IOException {
    Path store = Files.createDirectory(root.resolve("store"));
    filter = new RetryFilter(store);
    apply(shop(ended("a", 10), ended("b", 20), ended("wrong clock", 5_000)));
    fillMemory("first");
    apply(shop(ended("c", 30), ended("late", 15)));
    fillMemory("second");
    apply(shop(ended("d", 40)));
    byte[] committed = filter.encode();
    StoreSnapshot snapshot =
        filter.snapshot(new StoreSnapshot() {}, new FileLinks(store, root.resolve("copy")));
    snapshot.prepare();
    snapshot.capture();
    filter.close();

    filter = new RetryFilter(root.resolve("copy"));
    filter.restore(committed);

    assertThat(committed).hasSizeLessThan(300);
    assertThat(apply(shop(ended("d", 40), ended("new", 20), ended("b", 20), ended("late", 15))))
        .containsExactly("new");
    assertThat(apply(shop(ended("c", 30), ended("a", 10), ended("a", 11)))).containsExactly("a");
  }

  @Test
  void file_isWrittenAgainAfterAFailure_andDeletedOnlyOnceNoCommitListsIt() throws IOException {
    long usedBefore = ProcessBudget.MEMORY.usedBytes("digests");
    apply(spans("a"));
    fillMemory("first");
    byte[] beforeTheFile = filter.encode();
    long committedOffset = offset;
    files.limitCapacity(1 << 20);
    assertThatThrownBy(() -> apply(spans("b", "a")))
        .isInstanceOf(StorageUnavailableException.class);
    files.limitCapacity(Long.MAX_VALUE);
    assertThat(apply(spans("b", "a"))).containsExactly("b");

    filter.restore(beforeTheFile);
    offset = committedOffset;
    assertThat(apply(spans("b", "a"))).as("replay").containsExactly("b");
    apply(TimeFrames.frame(Instant.EPOCH.plus(DigestWindow.PERIOD)));
    assertThat(apply(spans("c", "a"))).containsExactly("c");
    apply(TimeFrames.frame(Instant.EPOCH.plus(DigestWindow.PERIOD).plusSeconds(1)));

    filter.checkpointed(0, offset - 1);
    assertThat(FileLinks.children(files.path("/"))).hasSize(1);
    filter.checkpointed(0, offset);
    assertThat(FileLinks.children(files.path("/"))).isEmpty();
    assertThat(apply(spans("d", "a"))).containsExactly("d", "a");
    assertThat(ProcessBudget.MEMORY.usedBytes("digests") - usedBefore).isGreaterThan(10 << 20);
    filter.close();
    assertThat(ProcessBudget.MEMORY.usedBytes("digests")).isEqualTo(usedBefore);
  }

  @Test
  void fullVolume_takesTheOldestFile_andKeepsTheNewerDigests() throws IOException {
    apply(spans("a"));
    fillMemory("first");
    apply(spans("b"));
    fillMemory("second");
    apply(spans("c"));
    long bytes = filter.fileBytes();
    filter.fitFiles(bytes);
    assertThat(FileLinks.children(files.path("/"))).hasSize(2);

    filter.fitFiles(bytes - 1);

    assertThat(filter.fileBytes()).isBetween(6_000_000L, bytes - 6_000_000L);
    assertThat(apply(spans("c", "b", "a"))).containsExactly("a");
  }

  @Test
  void corruptFile_costsOnlyItsDigests() throws IOException {
    apply(spans("a"));
    fillMemory("first");
    apply(spans("b"));
    files.flipBit(FileLinks.children(files.path("/")).getFirst(), 1_000);

    filter.restore(filter.encode());

    assertThat(apply(spans("b", "a"))).containsExactly("a");
  }

  @Test
  void stateWithoutTheListsOfItems_keepsItsRequests() {
    IngestFrame request = frame(Signal.TRACES, "t", group("shop", ""));
    apply(request);
    apply(TimeFrames.frame(Instant.EPOCH));
    byte[] state = filter.encode();

    filter.restore(Arrays.copyOf(state, state.length - 3));

    assertThat(filter.filter(request, new LogPosition(0, offset++))).isNull();
  }

  /** Servers of different versions must compute the same digests, and read this state. */
  @Test
  void state_hasItsGoldenBytes() {
    apply(spans("a".repeat(200), "a".repeat(200)));
    apply(logs(record("a", "1", 5)));

    assertThat(HexFormat.of().formatHex(filter.encode()))
        .isEqualTo(
            "0101000200"
                + "020101010000000000000001ebe81ff4914307ec5b025b9600020101000000000000000110500fa0a967d8029b80288800"
                + "0201010100000000000000019776a07bb1dbcac50000307a00020101000000000000000198353bfa1dbe04410000307a00"
                + "010000000102"
                + "00000000");
  }

  private List<String> apply(IngestFrame frame) {
    List<String> names = new ArrayList<>();
    filter.makeRoom(frame, new LogPosition(0, offset));
    IngestFrame fresh = filter.filter(frame, new LogPosition(0, offset++));
    if (fresh != null && fresh.kind().isExport()) {
      int tag = fresh.kind() == FrameKind.LOGS ? OtlpTag.LogRecord.EVENT_NAME : OtlpTag.Span.NAME;
      ItemRewriter.rewrite(
          fresh.payload(),
          fresh.payloadOffset(),
          fresh.payloadLength(),
          (item, _) -> {
            WireCursor fields = new WireCursor().reset(new Slice().wrap(item));
            while (fields.nextField()) {
              if (fields.tag() == tag) {
                names.add(new Slice().wrap(fields).utf8());
              }
            }
          },
          new WireWriter());
    }
    return names;
  }

  private static IngestFrame spans(String... names) {
    byte[][] spans =
        Arrays.stream(names).map(name -> span(name.hashCode(), name)).toArray(byte[][]::new);
    return frame(Signal.TRACES, "t", group("shop", "", spans));
  }

  private static IngestFrame logs(byte[]... records) {
    return frame(Signal.LOGS, "t", group("shop", "", records));
  }

  private void fillMemory(String resource) {
    WireWriter out = new WireWriter();
    byte[][] spans = new byte[DigestWindow.IN_MEMORY_MAX][];
    Arrays.setAll(spans, id -> span(id, "", out));
    IngestFrame others = frame(Signal.TRACES, "t", group(resource, "", spans));
    assertThat(filter.filter(others, new LogPosition(0, offset++))).isSameAs(others);
  }

  private static IngestFrame shop(byte[]... spans) {
    return frame(Signal.TRACES, "t", group("shop", "", spans));
  }

  private static byte[] ended(String name, long seconds) {
    return new WireWriter()
        .string(OtlpTag.Span.NAME, name)
        .fixed64(OtlpTag.Span.END_TIME_UNIX_NANO, SECONDS.toNanos(seconds))
        .toByteArray();
  }

  private static byte[] span(long id, String name) {
    return span(id, name, new WireWriter());
  }

  private static byte[] span(long id, String name, WireWriter out) {
    out.reset().begin(OtlpTag.Span.SPAN_ID).fixed64Value(id).end();
    return out.bytes(OtlpTag.Span.NAME, name.getBytes(UTF_8)).toByteArray();
  }

  private static byte[] record(String name, String uid, long observedUnixNanos) {
    return new WireWriter()
        .stringAttribute(OtlpTag.LogRecord.ATTRIBUTES, text("log.record.uie"), text("other"))
        .stringAttribute(OtlpTag.LogRecord.ATTRIBUTES, text("log.record.uid"), text(uid))
        .fixed64(OtlpTag.LogRecord.OBSERVED_TIME_UNIX_NANO, observedUnixNanos)
        .string(OtlpTag.LogRecord.EVENT_NAME, name)
        .toByteArray();
  }

  /**
   * @param keys the attributes of the resource, separated by spaces
   */
  private static byte[] group(String keys, String scope, byte[]... items) {
    WireWriter out = new WireWriter().begin(OtlpTag.Request.RESOURCE);
    out.begin(OtlpTag.ResourceItems.RESOURCE);
    for (String key : keys.split(" ", -1)) {
      out.stringAttribute(OtlpTag.Resource.ATTRIBUTES, text(key), text("1"));
    }
    out.end().begin(OtlpTag.ResourceItems.SCOPE_ITEMS);
    out.begin(OtlpTag.ScopeItems.SCOPE).string(OtlpTag.Scope.NAME, scope).end();
    for (byte[] item : items) {
      out.bytes(OtlpTag.ScopeItems.ITEMS, item);
    }
    return out.end().end().toByteArray();
  }

  private static Slice text(String text) {
    return new Slice().wrapUtf8(text);
  }

  private static IngestFrame frame(Signal signal, String tenant, byte[]... groups) {
    WireWriter out = new WireWriter();
    Arrays.stream(groups).forEach(group -> out.raw(group, 0, group.length));
    return RequestDigests.stamp(
        new IngestFrame(signal, tenant, 1, IngestFrame.OTLP_PROTOBUF, out.array(), 0, out.size()),
        0);
  }
}
