package io.heliograph.ingestlog.retry;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.heliograph.base.encoding.ByteHash;
import io.heliograph.base.encoding.Checksum;
import io.heliograph.ingestlog.IngestFrame;
import java.util.UUID;

/**
 * Derives the request ID of an export frame from its bytes, so that a retry gets the same ID on
 * every server. Servers of different versions must agree on it, so it never changes. Thread-safe.
 */
public final class RequestDigests {
  private RequestDigests() {}

  /**
   * Returns the frame with its digest as the request ID.
   *
   * @param seed distinguishes the frames of one request, whose payloads may be equal
   */
  public static IngestFrame stamp(IngestFrame frame, long seed) {
    byte[] payload = frame.payload();
    int offset = frame.payloadOffset();
    int length = frame.payloadLength();
    byte[] tenant = frame.tenant().getBytes(US_ASCII);
    // Two unrelated functions: at 64 bits, a busy server would see a collision within its lifetime.
    long hash =
        ByteHash.hash(payload, offset, length, ByteHash.hash(tenant, 0, tenant.length, seed));
    return withDigest(frame, hash);
  }

  /**
   * Returns a part of a request with a digest of its own, if the request has one.
   *
   * <p>The request's digest would not do. After a change of the shard map, a retry is cut
   * differently, and a shard's new part may have items that its first part lacked. The request's
   * hash already identifies the request, so the part is not hashed again: its length and checksum
   * only have to distinguish it from other parts of that request.
   *
   * @param part a frame with the request ID of the whole request
   */
  public static IngestFrame stampPart(IngestFrame part) {
    UUID whole = part.requestId();
    return whole == null
        ? part
        : withDigest(
            part, ByteHash.hash(whole.getLeastSignificantBits(), whole.getMostSignificantBits()));
  }

  private static IngestFrame withDigest(IngestFrame frame, long hash) {
    int length = frame.payloadLength();
    int checksum = Checksum.of(frame.payload(), frame.payloadOffset(), length);
    return frame.withRequestId(
        new UUID(hash, (long) length << Integer.SIZE | Integer.toUnsignedLong(checksum)));
  }
}
