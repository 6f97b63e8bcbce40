package io.heliograph.documentstore;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.documentstore.Rejections.RejectedChange;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A file's table of contents: everything except the JSON.
 *
 * @param log the applied log position when the file was written; the newest file's value is used
 * @param rejections the recently rejected changes by tenant, as of the same position
 * @param forgotten documents whose versions in older files are obsolete
 * @param entries the versions whose JSON follows, in this order
 */
record FileCatalogue(
    DocumentLogState log,
    Map<String, List<RejectedChange>> rejections,
    List<Forgotten> forgotten,
    List<Entry> entries) {

  /** A document that was purged with its whole history. */
  record Forgotten(String tenant, DocumentKey key) {}

  /**
   * A version.
   *
   * @param length the length of its compressed JSON
   * @param checksum the checksum of its compressed JSON
   */
  record Entry(
      String tenant, DocumentVersion version, @Nullable UUID requestId, int length, int checksum) {

    static Entry of(StoredVersion stored) {
      return new Entry(
          stored.tenant(),
          stored.version(),
          stored.requestId(),
          stored.json().length(),
          stored.json().checksum());
    }
  }

  private static final int DELETED = 1;
  private static final int HAS_REQUEST = 2;

  byte[] encode() {
    ByteOutput out = new ByteOutput(256 + 128 * entries.size());
    log.encode(out);
    out.varint(rejections.size());
    new TreeMap<>(rejections)
        .forEach((tenant, rejected) -> {
          out.string(tenant);
          out.list(rejected, rejection -> encode(rejection, out));
        });
    out.list(
        forgotten,
        document -> {
          out.string(document.tenant());
          encode(document.key(), out);
        });
    out.list(entries, entry -> encode(entry, out));
    return out.toByteArray();
  }

  private static void encode(RejectedChange rejection, ByteOutput out) {
    out.uuid(rejection.requestId());
    out.varint(rejection.newestVersion());
    out.u8(rejection.isOverLimit() ? 1 : 0);
  }

  private static void encode(DocumentKey key, ByteOutput out) {
    out.string(key.kind());
    out.string(key.name());
    out.string(key.owner());
  }

  private static void encode(Entry entry, ByteOutput out) {
    DocumentVersion version = entry.version();
    UUID requestId = entry.requestId();
    out.string(entry.tenant());
    encode(version.key(), out);
    out.varint(version.version());
    out.u64(version.changedUnixNanos());
    out.string(version.principal());
    out.varint(version.sizeBytes());
    out.string(version.title());
    out.string(version.folder());
    out.u8((version.isDeleted() ? DELETED : 0) | (requestId == null ? 0 : HAS_REQUEST));
    if (requestId != null) {
      out.uuid(requestId);
    }
    out.varint(entry.length());
    out.u32(entry.checksum());
  }

  static FileCatalogue decode(ByteInput in) {
    DocumentLogState log = DocumentLogState.decode(in);
    Map<String, List<RejectedChange>> rejections = new TreeMap<>();
    for (int i = in.count(); i > 0; i--) {
      String tenant = in.string();
      List<RejectedChange> rejected =
          in.list(() -> new RejectedChange(in.uuid(), in.varint(), in.u8() == 1));
      rejections.put(tenant, rejected);
    }
    List<Forgotten> forgotten = in.list(() -> new Forgotten(in.string(), key(in)));
    List<Entry> entries = in.list(() -> entry(in));
    return new FileCatalogue(log, rejections, forgotten, entries);
  }

  private static DocumentKey key(ByteInput in) {
    return new DocumentKey(in.string(), in.string(), in.string());
  }

  private static Entry entry(ByteInput in) {
    String tenant = in.string();
    DocumentKey key = key(in);
    long number = in.varint();
    long changed = in.u64();
    String principal = in.string();
    int sizeBytes = in.size();
    String title = in.string();
    String folder = in.string();
    int flags = in.u8();
    UUID requestId = (flags & HAS_REQUEST) == 0 ? null : in.uuid();
    DocumentVersion version =
        new DocumentVersion(
            key, number, changed, principal, sizeBytes, (flags & DELETED) != 0, title, folder);
    return new Entry(tenant, version, requestId, in.size(), in.u32());
  }
}
