package io.heliograph.gateway.bridge;

import com.google.protobuf.Message;
import java.util.ArrayList;
import java.util.List;

/** Splits long lists across the messages of a streaming response. */
public final class MessageParts {

  /** The target size of a list in one message. Clients reject messages above 4 MiB. */
  private static final int PART_BYTES = 1 << 20;

  private MessageParts() {}

  /** Splits a list into parts that fit into messages. An empty list gives one empty part. */
  public static <T extends Message> List<List<T>> of(List<T> all) {
    List<List<T>> parts = new ArrayList<>();
    int from = 0;
    long bytes = 0;
    for (int at = 0; at < all.size(); at++) {
      bytes += all.get(at).getSerializedSize();
      if (bytes > PART_BYTES) {
        parts.add(all.subList(from, at + 1));
        from = at + 1;
        bytes = 0;
      }
    }
    if (from < all.size() || parts.isEmpty()) {
      parts.add(all.subList(from, all.size()));
    }
    return parts;
  }
}
