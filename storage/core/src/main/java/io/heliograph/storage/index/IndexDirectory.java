package io.heliograph.storage.index;

import io.heliograph.base.file.DurableFiles;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import org.apache.lucene.codecs.CodecUtil;
import org.apache.lucene.index.IndexFileNames;
import org.apache.lucene.index.IndexFormatTooNewException;
import org.apache.lucene.index.IndexFormatTooOldException;
import org.apache.lucene.index.SegmentInfos;
import org.apache.lucene.store.Directory;
import org.apache.lucene.store.FSDirectory;
import org.apache.lucene.store.FilterDirectory;
import org.apache.lucene.store.IOContext;
import org.apache.lucene.store.IndexInput;
import org.apache.lucene.store.MMapDirectory;
import org.apache.lucene.store.NIOFSDirectory;
import org.apache.lucene.store.NoLockFactory;
import org.apache.lucene.util.IOSupplier;

/**
 * A Lucene directory that reports a failed directory fsync, which Lucene's own implementation
 * ignores. It takes no locks, because one process owns the data directory. Thread-safe.
 */
final class IndexDirectory extends FilterDirectory {

  private final Path path;

  private IndexDirectory(FSDirectory files, Path path) {
    super(files);
    this.path = path;
  }

  static IndexDirectory open(Path path) throws IOException {
    FSDirectory files =
        path.getFileSystem().equals(FileSystems.getDefault())
            ? new MMapDirectory(path, NoLockFactory.INSTANCE)
            : new NIOFSDirectory(path, NoLockFactory.INSTANCE);
    return new IndexDirectory(files, path);
  }

  /**
   * A view for the index writer, which opens every compound file again after each commit. It reads
   * them through channels, because Lucene keeps all mappings of a segment while a reader has one.
   */
  Directory forWriter() throws IOException {
    Directory channels = new NIOFSDirectory(path, NoLockFactory.INSTANCE);
    return new FilterDirectory(this) {
      @Override
      public IndexInput openInput(String name, IOContext context) throws IOException {
        return (name.endsWith(".cfs") ? channels : in).openInput(name, context);
      }
    };
  }

  /**
   * Deletes all commits except the last. Lucene has already done so, but a power loss may have
   * partly undone the deletion, and the index writer reports a commit with missing files as
   * corrupt.
   */
  void deleteOlderCommits() throws IOException {
    String[] files = listAll();
    String last =
        IndexFileNames.fileNameFromGeneration(
            IndexFileNames.SEGMENTS, "", SegmentInfos.getLastCommitGeneration(files));
    for (String file : files) {
      if (file.startsWith(IndexFileNames.SEGMENTS) && !file.equals(last)) {
        deleteFile(file);
      }
    }
  }

  /**
   * Runs an operation that reads the last commit. Lucene checks the version in a commit's header
   * before the checksum, so a flipped bit there looks like another version. That would stop the
   * server, whereas corruption only quarantines the partition.
   */
  <T> T readCommit(IOSupplier<T> operation) throws IOException {
    try {
      return operation.get();
    } catch (IndexFormatTooOldException | IndexFormatTooNewException e) {
      String commit = SegmentInfos.getLastCommitSegmentsFileName(this);
      try (IndexInput input = openInput(commit, IOContext.READONCE)) {
        CodecUtil.checksumEntireFile(input);
      }
      throw e;
    }
  }

  @Override
  public void syncMetaData() throws IOException {
    DurableFiles.forceDirectory(path);
  }
}
