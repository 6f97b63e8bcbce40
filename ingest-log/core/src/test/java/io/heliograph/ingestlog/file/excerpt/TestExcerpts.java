package io.heliograph.ingestlog.file.excerpt;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.ingestlog.TestFrames;
import io.heliograph.testkit.fs.FaultFileSystem;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;

/** Reads excerpts back as a restore does. */
final class TestExcerpts {

  private TestExcerpts() {}

  static byte[] bytesOf(Excerpt excerpt) throws IOException {
    try (InputStream bytes = excerpt.open(0, excerpt.sizeBytes())) {
      return bytes.readAllBytes();
    }
  }

  static ExcerptReader open(byte[] bytes, UUID incarnation, long fromOffset, long toOffset)
      throws IOException {
    Path file = Files.write(FaultFileSystem.create().path("/excerpt"), bytes);
    return ExcerptReader.open(file, incarnation, fromOffset, toOffset);
  }

  /** Describes all cuts from an offset on, and checks that each begins where the last one ended. */
  static List<String> cutAll(IngestLog log, long offset, Function<Bookmark, Cut> cutter) {
    List<String> cuts = new ArrayList<>();
    Bookmark from = Bookmark.at(offset);
    for (Cut cut = cutter.apply(from); !(cut instanceof Cut.Nothing); cut = cutter.apply(from)) {
      assertThat(cut.end().offset()).isGreaterThan(from.offset());
      if (cut instanceof Excerpt excerpt) {
        assertThat(excerpt.fromOffset()).isEqualTo(from.offset());
      }
      cuts.add(describe(log, cut));
      from = cut.end();
    }
    return cuts;
  }

  /** The first and last offset of an excerpt, after checking that its frames are intact. */
  static String describe(IngestLog log, Cut cut) {
    long end = cut.end().offset();
    if (!(cut instanceof Excerpt excerpt)) {
      return cut instanceof Cut.Lost ? "lost below " + end : "nothing";
    }
    try (ExcerptReader reader =
        open(bytesOf(excerpt), log.incarnation(), excerpt.fromOffset(), end)) {
      for (long offset = reader.firstOffset(); offset < end; offset++) {
        assertThat(reader.next(offset, Set.of(FrameKind.values()))).isTrue();
        assertThat(reader.offset()).isEqualTo(offset);
        IngestFrame frame = reader.frame().orElseThrow();
        boolean isPlaceholder = frame.kind() == FrameKind.HEARTBEAT && frame.payloadLength() == 0;
        assertThat(isPlaceholder || TestFrames.idOf(frame) == offset).isTrue();
      }
      assertThat(reader.next(end, Set.of())).isFalse();
      assertThat(reader.corruptionPosition()).isEmpty();
      return reader.firstOffset() + ".." + (end - 1);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
