package io.heliograph.documentstore;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.inventory.Content;
import io.heliograph.base.inventory.Entry;
import io.heliograph.base.inventory.Probe;
import io.heliograph.base.inventory.Revision;
import io.heliograph.documentstore.DocumentFile.Span;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;

/**
 * Checks the store's directory, which is one entry of its inventory. The revision is the newest
 * commit, and the files must cover every commit up to it. Stateless.
 */
public final class DocumentProbe implements Probe {

  static Entry entryOf(Path directory, long newestCommit) {
    return Entry.data(directory, Revision.of(newestCommit), 0, Content.NONE);
  }

  @Override
  public Revision revisionOf(Entry entry) throws IOException {
    Path directory = entry.path();
    List<Path> paths = DocumentFiles.list(directory, DocumentFile.SUFFIX);
    List<Path> contained = DocumentFiles.contained(paths);
    long newest = 0;
    for (Path path : paths) {
      if (!contained.contains(path)) {
        Span span = Span.of(path);
        requireNone(directory, new Span(newest + 1, span.first() - 1));
        if (!FileLayout.hasEqualHeaders(path)) {
          checkUsable(path);
        }
        newest = span.last();
      }
    }
    requireNone(directory, new Span(newest + 1, entry.revision().extent()));
    return Revision.of(newest);
  }

  private static void requireNone(Path directory, Span lost) throws NoSuchFileException {
    if (lost.first() <= lost.last()) {
      throw new NoSuchFileException(
          "of the commits %d to %d in %s".formatted(lost.first(), lost.last(), directory));
    }
  }

  /** One corrupt header loses nothing, as long as the content is there. */
  private static void checkUsable(Path path) {
    byte[] bytes;
    try {
      bytes = FileLayout.catalogue(path, true);
    } catch (CorruptFileException e) {
      bytes = FileLayout.catalogue(path, false);
    }
    if (DocumentFiles.isTruncated(path, DocumentFile.decode(path, bytes), bytes.length)) {
      throw new CorruptFileException(path, 0, "the file is truncated");
    }
  }
}
