package io.heliograph.storage.page.codec;

import java.util.Arrays;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The bytes of a column's entries. In a large column they are stored in parts, each of which is
 * decoded when an entry in it is read. Confined to the thread that reads the page, unless all parts
 * are already decoded.
 */
public final class EntryBytes {

  public static final EntryBytes NONE = new EntryBytes(new byte[0]);

  /** Allocated when it is first read, and at first perhaps only for a {@link #prefix}. */
  private byte[] content;

  private final int length;

  /** One stored part for each {@link #partLength} bytes; null once it is decoded. */
  private final @Nullable SectionReader[] parts;

  private final int partLength;

  /** The parts that this reader has asked for. In a {@link #view}, the others are decoded too. */
  private final boolean[] isRead;

  private int unreadBytes;
  private IntConsumer listener = _ -> {};

  /**
   * @param content the complete bytes; the array may be longer than the entries
   */
  public EntryBytes(byte[] content) {
    this(content, content.length, 0, new SectionReader[0]);
  }

  /**
   * @param parts a reader positioned at each part; all but the last are {@code partLength} long
   */
  EntryBytes(int length, int partLength, SectionReader[] parts) {
    this(new byte[0], length, partLength, parts);
  }

  private EntryBytes(byte[] content, int length, int partLength, @Nullable SectionReader[] parts) {
    this.length = length;
    this.content = content;
    this.parts = parts;
    this.partLength = partLength;
    this.isRead = new boolean[parts.length];
    this.unreadBytes = parts.length == 0 ? 0 : length;
  }

  /**
   * Returns the bytes for another reader, after {@link #all}. It reports the parts that it reads,
   * so that a query has the same cost in its limits with and without the cache.
   */
  public EntryBytes view() {
    return parts.length == 0 ? this : new EntryBytes(content, length, partLength, parts);
  }

  /** Whether some parts are not read yet. */
  public boolean hasUnreadParts() {
    return unreadBytes > 0;
  }

  /** Adds a listener for the length of each part that is read, and returns the unread bytes. */
  public int onRead(IntConsumer partLengths) {
    listener = listener.andThen(partLengths);
    return unreadBytes;
  }

  /** All bytes; read-only. */
  public byte[] all() {
    return with(0, length);
  }

  /** The same array, in which at least {@code [from, to)} is decoded. */
  public byte[] with(int from, int to) {
    if (unreadBytes > 0 && content.length < length) {
      content = Arrays.copyOf(content, length);
    }
    return decoded(from, to);
  }

  /** An array in which at least the first bytes are decoded; it may end after their last part. */
  public byte[] prefix(int to) {
    if (content.length < to) {
      long partsEnd = (long) Math.ceilDiv(to, partLength) * partLength;
      content = Arrays.copyOf(content, (int) Math.min(length, partsEnd));
    }
    return decoded(0, to);
  }

  private byte[] decoded(int from, int to) {
    if (unreadBytes > 0 && from < to) {
      int last = (to - 1) / partLength;
      for (int part = from / partLength; part <= last; part++) {
        read(part);
      }
    }
    return content;
  }

  private void read(int part) {
    if (!isRead[part]) {
      int start = part * partLength;
      int size = Math.min(partLength, length - start);
      SectionReader stored = parts[part];
      if (stored != null) {
        stored.read(content, start, size);
        parts[part] = null;
      }
      isRead[part] = true;
      unreadBytes -= size;
      listener.accept(size);
    }
  }
}
