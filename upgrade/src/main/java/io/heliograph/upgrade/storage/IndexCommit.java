package io.heliograph.upgrade.storage;

import static java.util.Objects.requireNonNull;

import io.heliograph.storage.index.PageIndexReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.apache.lucene.index.SegmentInfos;
import org.apache.lucene.store.Directory;
import org.apache.lucene.store.NIOFSDirectory;
import org.apache.lucene.store.NoLockFactory;

/**
 * Converts the commit of a page index from version 3, of release 48d3dc6, or version 4, of release
 * 2aa342c. Their segments are valid in version 5.
 */
final class IndexCommit {

  /** The compression ratio assumed for version 3, which did not count the payloads' bytes. */
  private static final int COMPRESSION = 10;

  private IndexCommit() {}

  /** False if the index cannot be read, which its store reports. */
  static boolean isOld(Path index) {
    try {
      return Set.of("3", "4")
          .contains(PageIndexReader.lastCommit(index).getOrDefault("format", ""));
    } catch (IOException e) {
      return false;
    }
  }

  /**
   * Writes the converted commit into a directory that has the index's other files.
   *
   * @return the name of its file
   */
  static String convert(Path index, Path target) throws IOException {
    try (Directory old = new NIOFSDirectory(index, NoLockFactory.INSTANCE);
        Directory converted = new NIOFSDirectory(target, NoLockFactory.INSTANCE)) {
      SegmentInfos commit = SegmentInfos.readLatestCommit(old);
      Map<String, String> state = new HashMap<>(commit.getUserData());
      state.put("format", "5");
      state.putIfAbsent("received.start", requireNonNull(state.get("received.first")));
      long pageBytes = Long.parseLong(requireNonNull(state.get("pages.length")));
      state.putIfAbsent("payload.bytes", Long.toString(COMPRESSION * pageBytes));
      commit.setUserData(state, true);
      commit.commit(converted);
      return commit.getSegmentsFileName();
    }
  }
}
