package io.heliograph.receiver.loki;

import io.heliograph.receiver.ingest.DroppedItems;
import io.heliograph.receiver.ingest.FullException;
import io.heliograph.receiver.ingest.RequestBuffer;
import io.heliograph.receiver.translation.DefectException;
import io.heliograph.receiver.translation.LabelSet;
import io.heliograph.receiver.translation.MalformedMessageException;
import io.heliograph.receiver.translation.PushLabel;
import io.heliograph.wire.MalformedOtlpException;
import io.heliograph.wire.Slice;
import io.heliograph.wire.WireCursor;
import java.io.IOException;

/** Reads streams in Loki's protobuf. Confined to one thread. */
final class PushProtobuf {

  private final StreamTranslation translation;
  private final WireCursor streamCursor = new WireCursor();
  private final WireCursor entryCursor = new WireCursor();
  private final WireCursor partCursor = new WireCursor();
  private final LabelSet labels = new LabelSet();
  private final LabelSet metadata = new LabelSet();
  private final Slice line = new Slice();

  private PushProtobuf(StreamTranslation translation) {
    this.translation = translation;
  }

  /**
   * Writes the streams in {@code body} to {@code target} as an OTLP request.
   *
   * @return the dropped lines
   * @throws IOException if the body is not a PushRequest
   */
  static DroppedItems translate(Slice body, RequestBuffer target) throws IOException {
    StreamTranslation translation = new StreamTranslation(target);
    try {
      new PushProtobuf(translation).readRequest(body);
    } catch (MalformedOtlpException e) {
      throw new MalformedMessageException("logproto.PushRequest", body.length(), e);
    }
    translation.finish();
    return translation.omitted();
  }

  private void readRequest(Slice body) throws FullException {
    WireCursor request = new WireCursor().reset(body);
    Slice stream = new Slice();
    while (request.nextField()) {
      if (request.tag() == PushTag.PushRequest.STREAMS) {
        readStream(stream.wrap(request));
      }
    }
  }

  private void readStream(Slice stream) throws FullException {
    Slice labelText = new Slice();
    long entries = 0;
    streamCursor.reset(stream);
    while (streamCursor.nextField()) {
      switch (streamCursor.tag()) {
        case PushTag.Stream.LABELS -> labelText.wrap(streamCursor);
        case PushTag.Stream.ENTRIES -> entries++;
        default -> {}
      }
    }
    try {
      labels.clear();
      LabelText.read(labelText, labels);
      translation.begin(labels);
    } catch (DefectException e) {
      translation.drop(entries, e.defect(), PushLabel.shown(labelText));
      return;
    }
    streamCursor.reset(stream);
    while (streamCursor.nextField()) {
      if (streamCursor.tag() == PushTag.Stream.ENTRIES) {
        readEntry();
      }
    }
  }

  private void readEntry() throws FullException {
    long unixNanos = 0;
    line.clear();
    metadata.clear();
    try {
      entryCursor.reset(streamCursor.array(), streamCursor.offset(), streamCursor.length());
      while (entryCursor.nextField()) {
        switch (entryCursor.tag()) {
          case PushTag.Entry.TIMESTAMP -> unixNanos = readTime();
          case PushTag.Entry.LINE -> line.wrap(entryCursor);
          case PushTag.Entry.STRUCTURED_METADATA -> readPair(metadata.add());
          default -> {}
        }
      }
      translation.write(StreamTranslation.unixNanos(unixNanos), line, metadata);
    } catch (DefectException e) {
      translation.drop(1, e.defect(), labels);
    }
  }

  private long readTime() throws DefectException {
    long seconds = 0;
    long nanos = 0;
    partCursor.reset(entryCursor.array(), entryCursor.offset(), entryCursor.length());
    while (partCursor.nextField()) {
      switch (partCursor.tag()) {
        case PushTag.Timestamp.SECONDS -> seconds = partCursor.varint();
        case PushTag.Timestamp.NANOS -> nanos = partCursor.varint();
        default -> {}
      }
    }
    return StreamTranslation.unixNanos(seconds, nanos);
  }

  private void readPair(PushLabel label) {
    label.name().clear();
    label.value().clear();
    partCursor.reset(entryCursor.array(), entryCursor.offset(), entryCursor.length());
    while (partCursor.nextField()) {
      switch (partCursor.tag()) {
        case PushTag.Pair.NAME -> label.name().wrap(partCursor);
        case PushTag.Pair.VALUE -> label.value().wrap(partCursor);
        default -> {}
      }
    }
  }
}
