package io.heliograph.storage.index;

import io.heliograph.base.file.ReadableFile;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import org.apache.lucene.store.BaseDirectory;
import org.apache.lucene.store.BufferedIndexInput;
import org.apache.lucene.store.IOContext;
import org.apache.lucene.store.IndexInput;
import org.apache.lucene.store.IndexOutput;
import org.apache.lucene.store.NoLockFactory;

/** A read-only Lucene directory over files that are read by position. Thread-safe. */
final class ReadOnlyDirectory extends BaseDirectory {

  private final Map<String, ReadableFile> files;

  ReadOnlyDirectory(Map<String, ReadableFile> files) {
    super(NoLockFactory.INSTANCE);
    this.files = Map.copyOf(files);
  }

  @Override
  public String[] listAll() {
    return files.keySet().stream().sorted().toArray(String[]::new);
  }

  @Override
  public long fileLength(String name) throws IOException {
    return file(name).sizeBytes();
  }

  @Override
  public IndexInput openInput(String name, IOContext context) throws IOException {
    return new Input(name, file(name));
  }

  private ReadableFile file(String name) throws NoSuchFileException {
    ReadableFile file = files.get(name);
    if (file == null) {
      throw new NoSuchFileException(name);
    }
    return file;
  }

  @Override
  public Set<String> getPendingDeletions() {
    return Set.of();
  }

  @Override
  public void deleteFile(String name) throws IOException {
    throw readOnly();
  }

  @Override
  public IndexOutput createOutput(String name, IOContext context) throws IOException {
    throw readOnly();
  }

  @Override
  public IndexOutput createTempOutput(String prefix, String suffix, IOContext context)
      throws IOException {
    throw readOnly();
  }

  @Override
  public void rename(String source, String target) throws IOException {
    throw readOnly();
  }

  private static IOException readOnly() {
    return new IOException("the index directory is read-only");
  }

  @Override
  public void sync(Collection<String> names) {}

  @Override
  public void syncMetaData() {}

  @Override
  public void close() {}

  private static final class Input extends BufferedIndexInput {

    private final ReadableFile file;

    Input(String name, ReadableFile file) {
      super(name);
      this.file = file;
    }

    @Override
    protected void readInternal(ByteBuffer target) throws IOException {
      byte[] bytes = new byte[target.remaining()];
      if (getFilePointer() + bytes.length > length()) {
        throw new EOFException("read beyond the end: " + this);
      }
      file.read(getFilePointer(), bytes, 0, bytes.length);
      target.put(bytes);
    }

    @Override
    protected void seekInternal(long position) {}

    @Override
    public long length() {
      return file.sizeBytes();
    }

    @Override
    public void close() {}
  }
}
