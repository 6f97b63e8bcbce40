package io.heliograph.receiver.zipkin;

import io.heliograph.receiver.translation.EncodedKey;
import io.heliograph.receiver.translation.LabelSet;
import io.heliograph.receiver.translation.PushLabel;
import io.heliograph.wire.OtlpId;
import io.heliograph.wire.OtlpTag;
import io.heliograph.wire.Slice;
import io.heliograph.wire.WireWriter;
import io.heliograph.wire.zipkin.ZipkinKeys;
import io.heliograph.wire.zipkin.ZipkinStatus;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Writes Zipkin spans as an OTLP trace request.
 *
 * <p>Every part of a span maps to an OTLP field, an attribute of the semantic conventions, or an
 * attribute whose key starts with {@code zipkin.}. The gateway can therefore reconstruct the
 * original span.
 *
 * <p>Consecutive spans share their resource and scope messages. After {@link #finish} the output is
 * a complete request, and more can be appended. Confined to one thread.
 */
final class SpanWriter {

  private static final EncodedKey SERVICE_NAME = new EncodedKey(ZipkinKeys.SERVICE);
  private static final EncodedKey SCOPE_NAME = new EncodedKey(ZipkinKeys.SCOPE_NAME);
  private static final EncodedKey SCOPE_VERSION = new EncodedKey(ZipkinKeys.SCOPE_VERSION);
  private static final EncodedKey STATUS_CODE = new EncodedKey(ZipkinStatus.CODE_TAG);
  private static final EncodedKey ERROR = new EncodedKey(ZipkinStatus.ERROR_TAG);
  private static final EncodedKey DEBUG = new EncodedKey(ZipkinKeys.DEBUG);
  private static final EncodedKey SHARED = new EncodedKey(ZipkinKeys.SHARED);
  private static final EncodedKey NO_TIMESTAMP = new EncodedKey(ZipkinKeys.NO_TIMESTAMP);

  private static final EndpointKey PEER_SERVICE = new EndpointKey(ZipkinKeys.REMOTE_SERVICE);
  private static final List<EncodedKey> PEER_FALLBACK_KEYS =
      ZipkinKeys.CALLED_SERVICE.stream().map(EncodedKey::new).toList();

  private final WireWriter out;
  private final ByteBuffer idBytes = ByteBuffer.allocate(OtlpId.TRACE_ID_BYTES);

  /** The service and scope of the open messages. */
  private final Slice service = new Slice();

  private final Slice scopeName = new Slice();
  private final Slice scopeVersion = new Slice();
  private boolean isOpen;

  SpanWriter(WireWriter out) {
    this.out = out;
  }

  /** Writes a span that is complete. */
  void write(ZipkinSpan span) {
    open(span);
    out.begin(OtlpTag.ScopeItems.ITEMS);
    writeIds(span);
    out.bytesUnlessDefault(OtlpTag.Span.NAME, span.name)
        .varint(OtlpTag.Span.KIND, span.kind.otlpNumber())
        .fixed64(OtlpTag.Span.START_TIME_UNIX_NANO, span.startUnixNanos())
        .fixed64(OtlpTag.Span.END_TIME_UNIX_NANO, span.endUnixNanos());
    ZipkinStatus status =
        ZipkinStatus.ofTags(STATUS_CODE.valueIn(span.tags), ERROR.valueIn(span.tags));
    writeTags(span.tags, status);
    EndpointKeys.LOCAL.write(out, span.local, span.tags);
    EndpointKeys.REMOTE.write(out, span.remote, span.tags);
    writePeerService(span);
    writeIfTrue(DEBUG, span.isDebug);
    writeIfTrue(SHARED, span.isShared);
    writeIfTrue(NO_TIMESTAMP, span.timestampUnixNanos == 0);
    span.annotations.forEach(this::writeEvent);
    status.write(out);
    out.end();
  }

  private void open(ZipkinSpan span) {
    Slice newName = SCOPE_NAME.valueIn(span.tags);
    Slice newVersion = SCOPE_VERSION.valueIn(span.tags);
    if (isOpen
        && service.contentEquals(span.local.serviceName)
        && scopeName.contentEquals(newName)
        && scopeVersion.contentEquals(newVersion)) {
      return;
    }
    finish();
    service.wrap(span.local.serviceName);
    scopeName.wrap(newName);
    scopeVersion.wrap(newVersion);
    beginResource();
    isOpen = true;
  }

  private void beginResource() {
    out.begin(OtlpTag.Request.RESOURCE).begin(OtlpTag.ResourceItems.RESOURCE);
    if (!service.isEmpty()) {
      SERVICE_NAME.writeText(out, OtlpTag.Resource.ATTRIBUTES, service);
    }
    out.end().begin(OtlpTag.ResourceItems.SCOPE_ITEMS);
    out.begin(OtlpTag.ScopeItems.SCOPE)
        .bytesUnlessDefault(OtlpTag.Scope.NAME, scopeName)
        .bytesUnlessDefault(OtlpTag.Scope.VERSION, scopeVersion)
        .end();
  }

  private void writeIds(ZipkinSpan span) {
    idBytes.putLong(0, span.traceIdHigh).putLong(Long.BYTES, span.traceIdLow);
    out.bytes(OtlpTag.Span.TRACE_ID, idBytes.array());
    writeId(OtlpTag.Span.SPAN_ID, span.id);
    if (span.parentId != 0) {
      writeId(OtlpTag.Span.PARENT_SPAN_ID, span.parentId);
    }
  }

  private void writeId(int tag, long id) {
    idBytes.putLong(0, id);
    out.bytes(tag, idBytes.array(), 0, OtlpId.SPAN_ID_BYTES);
  }

  private void writeTags(LabelSet tags, ZipkinStatus status) {
    for (int i = 0; i < tags.size(); i++) {
      PushLabel tag = tags.at(i);
      boolean isStatus =
          status.replacesTags() && (STATUS_CODE.isNameOf(tag) || ERROR.isNameOf(tag));
      if (!isScope(tag) && !isStatus) {
        tag.write(out, OtlpTag.Span.ATTRIBUTES);
      }
    }
  }

  private static boolean isScope(PushLabel tag) {
    return !tag.value().isEmpty() && (SCOPE_NAME.isNameOf(tag) || SCOPE_VERSION.isNameOf(tag));
  }

  /**
   * Writes the remote service name.
   *
   * <p>If a caller's span has none, readers infer it from other attributes. If one of these is a
   * tag, the missing name must be recorded explicitly.
   */
  private void writePeerService(ZipkinSpan span) {
    if (span.remote.serviceName.isEmpty()
        && span.kind.isCaller()
        && PEER_FALLBACK_KEYS.stream().anyMatch(key -> key.valueIn(span.tags).isPresent())) {
      PEER_SERVICE.writeNothing(out);
    } else {
      PEER_SERVICE.writeText(out, span.remote.serviceName, span.tags);
    }
  }

  private void writeIfTrue(EncodedKey key, boolean value) {
    if (value) {
      key.writeTrue(out, OtlpTag.Span.ATTRIBUTES);
    }
  }

  private void writeEvent(Annotation annotation) {
    out.begin(OtlpTag.Span.EVENTS)
        .fixed64UnlessDefault(OtlpTag.Event.TIME_UNIX_NANO, annotation.unixNanos())
        .bytes(OtlpTag.Event.NAME, annotation.value())
        .end();
  }

  /** Closes all open messages. */
  void finish() {
    if (isOpen) {
      out.end().end();
      isOpen = false;
    }
  }
}
