package io.heliograph.storage.page.codec;

import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The bytes of a column's entries. In a large column they are stored in parts, each of which is
 * decoded when an entry in it is read. Confined to the thread that reads the page, unless all parts
 * are already decoded.
 */
public final class EntryBytes {

  public static final EntryBytes NONE = new EntryBytes(new byte[0]);

  private final byte[] content;

  /** The stored parts that were not read yet, one for each {@link #partLength} bytes. */
  private final @Nullable SectionReader[] parts;

  private final int partLength;
  private int unread;
  private IntConsumer listener = _ -> {};

  /**
   * @param content the complete bytes; the array may be longer than the entries
   */
  public EntryBytes(byte[] content) {
    this(content, 0, new SectionReader[0]);
  }

  /**
   * @param parts a reader positioned at each part; all but the last are {@code partLength} long
   */
  EntryBytes(int length, int partLength, SectionReader[] parts) {
    this(new byte[length], partLength, parts);
  }

  private EntryBytes(byte[] content, int partLength, SectionReader[] parts) {
    this.content = content;
    this.parts = parts;
    this.partLength = partLength;
    this.unread = parts.length;
  }

  /** Whether some parts are not decoded yet. */
  public boolean hasUnreadParts() {
    return unread > 0;
  }

  /** Passes the length of each part that is decoded from now on to a listener. */
  public void onRead(IntConsumer partLengths) {
    listener = partLengths;
  }

  /** All bytes; read-only. */
  public byte[] all() {
    return with(0, content.length);
  }

  /** The same array, in which at least {@code [from, to)} is decoded. */
  public byte[] with(int from, int to) {
    if (unread > 0 && from < to) {
      int last = (to - 1) / partLength;
      for (int part = from / partLength; part <= last; part++) {
        read(part);
      }
    }
    return content;
  }

  private void read(int part) {
    SectionReader stored = parts[part];
    if (stored != null) {
      int start = part * partLength;
      int length = Math.min(partLength, content.length - start);
      stored.read(content, start, length);
      parts[part] = null;
      unread--;
      listener.accept(length);
    }
  }
}
