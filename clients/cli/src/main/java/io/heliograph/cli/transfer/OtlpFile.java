package io.heliograph.cli.transfer;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdInputStream;
import com.google.common.primitives.Bytes;
import com.google.common.primitives.Ints;
import com.google.protobuf.ByteString;
import com.google.protobuf.WireFormat;
import io.heliograph.wire.MalformedOtlpException;
import io.heliograph.wire.OtlpTag;
import io.heliograph.wire.Slice;
import io.heliograph.wire.WireCursor;
import io.heliograph.wire.WireType;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;

/**
 * Reads the OTLP messages of an export, or of the Collector's file exporter. A file has either JSON
 * lines, or JSON or protobuf messages that are each preceded by their length. The file or each
 * message may be compressed. The content tells which. Confined to one thread.
 */
final class OtlpFile implements Closeable {

  private static final int ZSTD_LEVEL = 1;
  private static final int ZSTD_MAGIC = 0x28B52FFD;
  private static final int GZIP_MAGIC = 0x1F8B;
  private static final int BUFFER_BYTES = 1 << 16;

  /** No text starts with a smaller number. */
  private static final int MESSAGE_BYTES_MAX = 128 << 20;

  /** The scopes of a resource, and the items of a scope, in all signals. */
  private static final int CHILDREN = WireType.tag(2, WireFormat.WIRETYPE_LENGTH_DELIMITED);

  private static final int SPAN_START = WireType.tag(7, WireFormat.WIRETYPE_FIXED64);
  private static final int METRIC_NAME = WireType.tag(1, WireFormat.WIRETYPE_LENGTH_DELIMITED);

  /** A message as protobuf. */
  @SuppressWarnings("ArrayRecordComponent") // It is never compared.
  record Entry(Signal signal, byte[] bytes) {}

  private final Path file;
  private final Optional<Signal> known;
  private final InputStream raw;
  private @Nullable InputStream content;
  private @Nullable JsonMessages lines;
  private long messageCount;

  /**
   * @param known the signal of all messages, if a manifest states it
   */
  OtlpFile(Path file, Optional<Signal> known) throws IOException {
    this.file = file;
    this.known = known;
    this.raw = new BufferedInputStream(Files.newInputStream(file), BUFFER_BYTES);
  }

  /** Returns a protobuf message as an export stores it. */
  static byte[] encode(ByteString message) {
    byte[] compressed = Zstd.compress(message.toByteArray(), ZSTD_LEVEL);
    return Bytes.concat(Ints.toByteArray(compressed.length), compressed);
  }

  /** The number of messages that were read. */
  long messageCount() {
    return messageCount;
  }

  /** Returns the next message; empty at the end. */
  Optional<Entry> next() {
    try {
      if (content == null) {
        content = decompressed(raw);
        lines =
            Integer.compareUnsigned(peek(content), MESSAGE_BYTES_MAX) > 0
                ? new JsonMessages(content)
                : null;
      }
      Optional<Entry> next = lines == null ? nextPrefixed(content) : lines.next();
      messageCount += next.isPresent() ? 1 : 0;
      return next;
    } catch (IOException | JacksonException | IllegalArgumentException | MalformedOtlpException e) {
      throw new TransferException(
          "%s, message %d: invalid or truncated OTLP: %s; repair the file, or move it away"
              .formatted(
                  file,
                  messageCount + 1,
                  e instanceof JacksonException json ? json.getOriginalMessage() : e.getMessage()),
          e);
    }
  }

  private static int peek(InputStream in) throws IOException {
    in.mark(Integer.BYTES);
    byte[] start = in.readNBytes(Integer.BYTES);
    in.reset();
    return Ints.fromByteArray(Arrays.copyOf(start, Integer.BYTES));
  }

  private static InputStream decompressed(InputStream in) throws IOException {
    int magic = peek(in);
    if (magic == ZSTD_MAGIC) {
      return new BufferedInputStream(new ZstdInputStream(in));
    }
    return magic >>> Short.SIZE == GZIP_MAGIC
        ? new BufferedInputStream(new GZIPInputStream(in, BUFFER_BYTES))
        : in;
  }

  private Optional<Entry> nextPrefixed(InputStream in) throws IOException {
    int length = peek(in);
    int prefixBytes = in.readNBytes(Integer.BYTES).length;
    if (prefixBytes == 0) {
      return Optional.empty();
    }
    byte[] stored = in.readNBytes(Math.clamp(length, 0, MESSAGE_BYTES_MAX));
    if (prefixBytes < Integer.BYTES || stored.length != length) {
      throw new IOException(stored.length + " bytes (expected: " + length + ")");
    }
    try (InputStream message = decompressed(new ByteArrayInputStream(stored))) {
      if (peek(message) >>> (Integer.SIZE - Byte.SIZE) == '{') {
        return new JsonMessages(message).next();
      }
      byte[] bytes = message.readNBytes(MESSAGE_BYTES_MAX);
      if (message.read() >= 0) {
        throw new IOException("the message exceeds 128 MiB");
      }
      return Optional.of(new Entry(known.orElseGet(() -> signalOf(bytes)), bytes));
    }
  }

  /** The messages of all signals have the same structure down to their items. */
  private static Signal signalOf(byte[] bytes) {
    Slice message = new Slice().wrap(bytes, 0, bytes.length);
    if (has(message, OtlpTag.Request.RESOURCE, CHILDREN, CHILDREN, SPAN_START)) {
      return Signal.TRACES;
    }
    return has(message, OtlpTag.Request.RESOURCE, CHILDREN, CHILDREN, METRIC_NAME)
        ? Signal.METRICS
        : Signal.LOGS;
  }

  private static boolean has(Slice message, int... path) {
    int[] rest = Arrays.copyOfRange(path, 1, path.length);
    for (WireCursor field = new WireCursor().reset(message); field.nextField(); ) {
      if (field.tag() == path[0] && (rest.length == 0 || has(new Slice().wrap(field), rest))) {
        return true;
      }
    }
    return false;
  }

  @Override
  public void close() throws IOException {
    (content == null ? raw : content).close();
  }
}
