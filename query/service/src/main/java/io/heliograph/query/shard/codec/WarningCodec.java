package io.heliograph.query.shard.codec;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.warning.Warning;
import io.heliograph.base.warning.WarningKind;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Encodes warnings. A warning is written as its text, and the kinds follow the whole message. For
 * example, {@code Found(7, [a warning "too slow"])} becomes:
 *
 * <pre>
 * length, 7, 1, "too slow"      the message
 * "too slow", "QUERY_LIMIT"     one pair per distinct warning
 * </pre>
 */
public final class WarningCodec {
  /** The kinds of the message that this thread is writing or reading, by text. */
  private static final ScopedValue<Map<String, WarningKind>> KINDS = ScopedValue.newInstance();

  private WarningCodec() {}

  /** Writes a warning within a message. Only a hand-written encoding needs to call this. */
  public static void write(Warning warning, ByteOutput out) {
    out.string(warning.text());
    if (KINDS.isBound()) {
      KINDS.get().put(warning.text(), warning.kind());
    }
  }

  public static Warning read(ByteInput in) {
    String text = in.string();
    return new Warning(KINDS.orElse(Map.of()).getOrDefault(text, WarningKind.OTHER), text);
  }

  /**
   * Adds the kinds to the codec of a whole message.
   *
   * @param message must start with a length prefix, so that a reader can find the kinds first
   */
  static <T> ShardCodec<T> withKinds(ShardCodec<T> message) {
    return new ShardCodec<>(
        (value, out) -> writeMessage(message, value, out), in -> readMessage(message, in));
  }

  private static <T> void writeMessage(ShardCodec<T> message, T value, ByteOutput out) {
    Map<String, WarningKind> kinds = new LinkedHashMap<>();
    ScopedValue.where(KINDS, kinds).run(() -> message.write(value, out));
    kinds.forEach((text, kind) -> {
      out.string(text);
      out.string(kind.name());
    });
  }

  private static <T> T readMessage(ShardCodec<T> message, ByteInput in) {
    ByteInput whole = new ByteInput(in.array(), in.skip(0), in.remaining());
    var _ = in.skip(in.size());
    Map<String, WarningKind> kinds = new HashMap<>();
    while (in.remaining() > 0) {
      kinds.put(in.string(), WarningKind.named(in.string()));
    }
    return ScopedValue.where(KINDS, kinds).call(() -> message.read(whole));
  }
}
