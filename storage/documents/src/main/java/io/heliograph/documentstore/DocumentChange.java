package io.heliograph.documentstore;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.CorruptBytesException;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The payload of a {@link FrameKind#DOCUMENT} frame, which puts or deletes one document of the
 * frame's tenant.
 *
 * @param baseVersion the version that the change is based on; 0 for a new document
 * @param principal the author of the change; empty if unknown
 * @param json the new content; null for a deletion
 * @param usesQuotas whether only the documents of the same {@link DocumentQuota} count towards the
 *     limit. Otherwise all do, and a replay must reject the same changes
 */
public record DocumentChange(
    DocumentKey key,
    long baseVersion,
    String principal,
    @Nullable String json,
    boolean usesQuotas) {

  /** The maximum size of a document's JSON. */
  public static final int JSON_BYTES_MAX = 1 << 20;

  /** Version of the payload's encoding, which docs/format/document-store.md describes. */
  private static final int FORMAT = 1;

  private static final int PUT = 1;
  private static final int DELETE = 2;
  private static final int PUT_WITH_QUOTAS = 3;

  public DocumentChange(
      DocumentKey key, long baseVersion, String principal, @Nullable String json) {
    this(key, baseVersion, principal, json, false);
  }

  public DocumentChange withQuotas() {
    return new DocumentChange(key, baseVersion, principal, json, true);
  }

  /** Encodes the change as a frame to append to the log. */
  public IngestFrame toFrame(String tenant, long receivedUnixNanos, UUID requestId) {
    byte[] bytes = json == null ? new byte[0] : json.getBytes(UTF_8);
    ByteOutput out = new ByteOutput(bytes.length + 256);
    int put = usesQuotas ? PUT_WITH_QUOTAS : PUT;
    out.u8(json == null ? DELETE : put);
    out.string(key.kind());
    out.string(key.name());
    out.string(key.owner());
    out.varint(baseVersion);
    out.string(principal);
    out.bytes(bytes);
    return new IngestFrame(
        FrameKind.DOCUMENT,
        tenant,
        receivedUnixNanos,
        FORMAT,
        out.array(),
        0,
        out.length(),
        requestId);
  }

  /**
   * Decodes a frame.
   *
   * @throws CorruptBytesException if it is malformed or exceeds a limit
   */
  static DocumentChange of(IngestFrame frame) {
    if (frame.formatVersion() != FORMAT) {
      throw new CorruptBytesException(
          "unsupported document change format: "
              + frame.formatVersion()
              + " (expected: "
              + FORMAT
              + ")");
    }
    ByteInput in = new ByteInput(frame.payload(), frame.payloadOffset(), frame.payloadLength());
    int operation = in.u8();
    if (operation < PUT || operation > PUT_WITH_QUOTAS) {
      throw new CorruptBytesException(
          "unknown document operation code: " + operation + " (expected: 1 to 3)");
    }
    DocumentKey key = new DocumentKey(in.string(), in.string(), in.string());
    long baseVersion = in.varint();
    String principal = in.string();
    if (!key.isValid() || !DocumentKey.isOwner(principal)) {
      throw new CorruptBytesException(
          "invalid document: " + key + " (expected: a valid kind, name and owner)");
    }
    byte[] bytes = in.bytes(in.remaining());
    if (bytes.length > JSON_BYTES_MAX) {
      throw new CorruptBytesException(
          "size of " + key + ": " + bytes.length + " bytes (expected: <= " + JSON_BYTES_MAX + ")");
    }
    return new DocumentChange(
        key,
        baseVersion,
        principal,
        operation == DELETE ? null : new String(bytes, UTF_8),
        operation == PUT_WITH_QUOTAS);
  }
}
