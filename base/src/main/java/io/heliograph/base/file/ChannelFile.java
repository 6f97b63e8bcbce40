package io.heliograph.base.file;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * A file read through positional channel reads.
 *
 * <p>Interrupting a reading thread closes the channel for all threads. A cancelled query must not
 * affect other readers, so they reopen the channel. Thread-safe.
 */
final class ChannelFile implements ReadableFile {

  private final Path path;
  private final Object lock = new Object();
  private volatile FileChannel channel;
  private volatile boolean closed;

  private ChannelFile(Path path, FileChannel channel) {
    this.path = path;
    this.channel = channel;
  }

  static ChannelFile open(Path path) throws IOException {
    return new ChannelFile(path, FileChannel.open(path, StandardOpenOption.READ));
  }

  @Override
  public Path path() {
    return path;
  }

  @Override
  public long sizeBytes() {
    return withChannel(FileChannel::size);
  }

  @Override
  public void read(long position, byte[] target, int targetOffset, int length) {
    int bytesRead =
        withChannel(
            source -> readFully(source, position, ByteBuffer.wrap(target, targetOffset, length)));
    if (bytesRead < length) {
      throw new CorruptFileException(
          path, position + bytesRead, "unexpected end of file at byte " + (position + bytesRead));
    }
  }

  private static int readFully(FileChannel source, long position, ByteBuffer buffer)
      throws IOException {
    int start = buffer.position();
    while (buffer.hasRemaining()) {
      if (source.read(buffer, position + buffer.position() - start) < 0) {
        break;
      }
    }
    return buffer.position() - start;
  }

  private <T> T withChannel(ChannelCall<T> call) {
    try {
      while (true) {
        FileChannel used = channel;
        try {
          return call.on(used);
        } catch (ClosedChannelException e) {
          if (closed || Thread.currentThread().isInterrupted()) {
            throw e;
          }
          reopen(used);
        }
      }
    } catch (IOException e) {
      throw new StorageUnavailableException("cannot read data file: " + path, e);
    }
  }

  private void reopen(FileChannel stale) throws IOException {
    synchronized (lock) {
      if (!stale.isOpen() && channel.equals(stale) && !closed) {
        channel = FileChannel.open(path, StandardOpenOption.READ);
      }
    }
  }

  @Override
  public boolean isClosed() {
    return closed;
  }

  @Override
  public void close() {
    synchronized (lock) {
      closed = true;
      try {
        channel.close();
      } catch (IOException e) {
        throw new StorageUnavailableException("cannot close data file: " + path, e);
      }
    }
  }

  private interface ChannelCall<T> {
    T on(FileChannel channel) throws IOException;
  }
}
