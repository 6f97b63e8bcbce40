package io.heliograph.query.call;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import com.google.protobuf.UnsafeByteOperations;
import io.heliograph.base.process.ProcessBudget;
import io.heliograph.storage.budget.SearchBudget;
import java.util.List;
import java.util.function.Function;

/** Decodes OTLP messages from a store. They were validated, so malformed bytes are a bug. */
@GatewayApi
public final class StoredOtlp {

  private static final String TAG = "decoding";

  private StoredOtlp() {}

  public static <T extends Message, R> R read(
      Parser<T> parser, byte[] bytes, Function<T, R> reader) {
    return read(parser, UnsafeByteOperations.unsafeWrap(bytes), reader);
  }

  /**
   * Parses a message, and keeps its objects reserved while a reader takes values from it. An array
   * of 4 MB can take 75 MB, and converting it to text takes a second.
   *
   * @throws io.heliograph.base.file.CapacityExceededException if its objects would not fit
   */
  public static <T extends Message, R> R read(
      Parser<T> parser, ByteString bytes, Function<T, R> reader) {
    if (bytes.size() < ResponseMemory.COUNTED_BYTES_MIN) {
      return reader.apply(decode(parser, bytes));
    }
    Descriptor type = decode(parser, ByteString.EMPTY).getDescriptorForType();
    long neededBytes =
        MessageMemory.OBJECTS.of(type, List.of(bytes), ProcessBudget.MEMORY.freeBytes());
    ProcessBudget.MEMORY.reserve(TAG, neededBytes);
    try {
      return reader.apply(decode(parser, bytes));
    } finally {
      ProcessBudget.MEMORY.release(TAG, neededBytes);
    }
  }

  /**
   * Parses a message that the caller keeps. Its objects stay reserved in the budget.
   *
   * @throws io.heliograph.base.file.CapacityExceededException if they would not fit
   */
  public static <T extends Message> T keep(Parser<T> parser, byte[] message, SearchBudget budget) {
    ByteString bytes = UnsafeByteOperations.unsafeWrap(message);
    Descriptor type = decode(parser, ByteString.EMPTY).getDescriptorForType();
    budget.reserve(MessageMemory.OBJECTS.of(type, List.of(bytes), /* freeBytes= */ 0));
    return decode(parser, bytes);
  }

  /** Parses a message whose memory the caller has reserved. */
  public static <T> T decode(Parser<T> parser, ByteString bytes) {
    try {
      return parser.parseFrom(bytes);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("a store returned invalid OTLP", e);
    }
  }
}
