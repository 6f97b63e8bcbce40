package io.heliograph.bench.data;

import io.heliograph.wire.OtlpTag;
import io.heliograph.wire.WireCursor;
import io.heliograph.wire.validation.ItemValidator;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * One signal's export requests in a memory-mapped file. Each is prefixed with its varint length, as
 * otlpload writes them. Immutable; the mapping lives as long as the object.
 */
public final class RequestFile {

  /**
   * A request's location and item count.
   *
   * @param resource a hash of the resource that the request comes from
   */
  private record Entry(long offset, int length, int items, int resource) {}

  private final Signal signal;
  private final MemorySegment bytes;
  private final List<Entry> entries;

  private RequestFile(Signal signal, MemorySegment bytes, List<Entry> entries) {
    this.signal = signal;
    this.bytes = bytes;
    this.entries = entries;
  }

  /** Maps the file and indexes its requests. */
  static RequestFile open(Signal signal, Path path) throws IOException {
    try (FileChannel channel = FileChannel.open(path)) {
      MemorySegment bytes =
          channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size(), Arena.ofAuto());
      return new RequestFile(signal, bytes, index(signal, bytes));
    }
  }

  private static List<Entry> index(Signal signal, MemorySegment bytes) {
    ItemValidator validator = new ItemValidator();
    List<Entry> entries = new ArrayList<>();
    long position = 0;
    while (position < bytes.byteSize()) {
      int length = 0;
      int shift = 0;
      byte next;
      do {
        next = bytes.get(ValueLayout.JAVA_BYTE, position++);
        length |= (next & 0x7F) << shift;
        shift += 7;
      } while (next < 0);
      byte[] request = bytes.asSlice(position, length).toArray(ValueLayout.JAVA_BYTE);
      entries.add(
          new Entry(position, length, items(validator, signal, request), resourceHash(request)));
      position += length;
    }
    return List.copyOf(entries);
  }

  /** Returns a hash of the request's first resource, to distinguish requests by their source. */
  private static int resourceHash(byte[] request) {
    WireCursor cursor = new WireCursor().reset(request, 0, request.length);
    if (seek(cursor, OtlpTag.Request.RESOURCE)) {
      cursor.reset(request, cursor.offset(), cursor.length());
      if (seek(cursor, OtlpTag.ResourceItems.RESOURCE)) {
        int end = cursor.offset() + cursor.length();
        return Arrays.hashCode(Arrays.copyOfRange(request, cursor.offset(), end));
      }
    }
    return 0;
  }

  private static boolean seek(WireCursor cursor, int tag) {
    while (cursor.nextField()) {
      if (cursor.tag() == tag) {
        return true;
      }
    }
    return false;
  }

  private static int items(ItemValidator validator, Signal signal, byte[] request) {
    return Math.toIntExact(
        switch (signal) {
          case TRACES -> validator.traces(request, 0, request.length).accepted();
          case LOGS -> validator.logs(request, 0, request.length).accepted();
          case METRICS -> validator.metrics(request, 0, request.length).accepted();
        });
  }

  public Signal signal() {
    return signal;
  }

  /** Number of requests. */
  public int size() {
    return entries.size();
  }

  /** Returns a request's bytes in an array that the caller owns. */
  public byte[] request(int index) {
    Entry entry = entries.get(index);
    return bytes.asSlice(entry.offset(), entry.length()).toArray(ValueLayout.JAVA_BYTE);
  }

  /** Returns the number of valid items in a request. */
  public int items(int index) {
    return entries.get(index).items();
  }

  /** A hash of the resource that a request comes from. */
  public int resource(int index) {
    return entries.get(index).resource();
  }
}
