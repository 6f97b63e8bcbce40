package io.heliograph.receiver.loki;

import com.google.protobuf.ByteString;
import io.heliograph.receiver.ingest.DroppedItems;
import io.heliograph.wire.Slice;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Remembers recent pushes that were only partly accepted. Loki deduplicates lines, so clients that
 * treat the response as a failure and retry the push expect no duplicates.
 *
 * <p>Thread-safe.
 */
final class PartialPushes {

  /** Enough to cover the pushes of other clients during one client's retry backoff. */
  private static final int PUSHES_MAX = 1_000;

  private final Map<Push, DroppedItems> pushes =
      new LinkedHashMap<>() {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Push, DroppedItems> eldest) {
          return size() > PUSHES_MAX;
        }
      };

  /** Avoids hashing pushes in the common case that no push was partly invalid. */
  private volatile boolean isEmpty = true;

  /**
   * The identity of a push.
   *
   * @param hash the hash of its body
   */
  record Push(String tenant, ByteString hash) {

    static Push of(String tenant, Slice body) {
      try {
        MessageDigest digest = MessageDigest.getInstance("SHA-256");
        digest.update(body.array(), body.offset(), body.length());
        return new Push(tenant, ByteString.copyFrom(digest.digest()));
      } catch (NoSuchAlgorithmException e) {
        throw new IllegalStateException("SHA-256 is not available", e);
      }
    }
  }

  /** The items dropped from an earlier copy of this push; null if there was none. */
  @Nullable DroppedItems find(String tenant, Slice body) {
    if (isEmpty) {
      return null;
    }
    Push push = Push.of(tenant, body);
    synchronized (pushes) {
      return pushes.get(push);
    }
  }

  void add(Push push, DroppedItems omitted) {
    synchronized (pushes) {
      pushes.put(push, omitted);
    }
    isEmpty = false;
  }
}
