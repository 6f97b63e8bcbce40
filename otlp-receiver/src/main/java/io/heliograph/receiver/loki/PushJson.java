package io.heliograph.receiver.loki;

import io.heliograph.receiver.http.JsonInput;
import io.heliograph.receiver.http.LongTextException;
import io.heliograph.receiver.ingest.DroppedItems;
import io.heliograph.receiver.ingest.RequestBuffer;
import io.heliograph.receiver.translation.Defect;
import io.heliograph.receiver.translation.DefectException;
import io.heliograph.receiver.translation.ItemSize;
import io.heliograph.receiver.translation.LabelSet;
import io.heliograph.receiver.translation.PushLabel;
import io.heliograph.wire.Slice;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Reads streams in Loki's JSON. Confined to one thread. */
final class PushJson {

  private final StreamTranslation translation;
  private final LabelSet labels = new LabelSet();
  private final LabelSet metadata = new LabelSet();
  private final Slice line = new Slice();

  /** The defect in the current stream's labels; null if there is none. */
  private @Nullable Defect streamDefect;

  private PushJson(StreamTranslation translation) {
    this.translation = translation;
  }

  /**
   * Writes the streams in {@code body} to {@code target} as an OTLP request.
   *
   * @return the dropped lines
   * @throws IOException if the body is not a valid push request
   */
  static DroppedItems translate(Slice body, RequestBuffer target) throws IOException {
    StreamTranslation translation = new StreamTranslation(target);
    JsonInput.read(body, new PushJson(translation)::readRequest);
    translation.finish();
    return translation.omitted();
  }

  private void readRequest(JsonInput json) throws IOException {
    json.enterObject();
    while (json.nextField()) {
      if (json.name().equals("streams")) {
        json.enterArray();
        while (json.nextElement()) {
          readStream(json);
        }
      } else {
        json.skip();
      }
    }
  }

  /** The labels may follow the lines in the JSON, but are needed to translate the lines. */
  private void readStream(JsonInput json) throws IOException {
    Slice earlyValues = new Slice();
    boolean isStarted = false;
    json.enterObject();
    while (json.nextField()) {
      switch (json.name()) {
        case "stream" -> {
          begin(json);
          isStarted = true;
        }
        case "values" -> {
          if (isStarted) {
            readValues(json);
          } else {
            json.skip(earlyValues);
          }
        }
        default -> json.skip();
      }
    }
    if (!isStarted) {
      streamDefect = StreamDefect.NO_LABELS;
      labels.clear();
    }
    if (earlyValues.isPresent()) {
      JsonInput.read(earlyValues, this::readValues);
    }
  }

  private void begin(JsonInput json) throws IOException {
    int depth = json.depth();
    streamDefect = null;
    labels.clear();
    try {
      readLabels(json, labels);
      translation.begin(labels);
    } catch (DefectException e) {
      streamDefect = e.defect();
      json.leave(depth);
    }
  }

  private static void readLabels(JsonInput json, LabelSet into)
      throws IOException, DefectException {
    json.enterObject();
    while (json.nextField()) {
      if (json.name().isEmpty()) {
        json.skip();
        continue;
      }
      PushLabel label = into.add();
      json.name(label.name());
      json.written(label.value());
    }
  }

  private void readValues(JsonInput json) throws IOException {
    json.enterArray();
    int depth = json.depth();
    while (json.nextElement()) {
      if (streamDefect != null) {
        translation.drop(1, streamDefect, labels);
        json.skip();
      } else {
        readEntry(json);
        json.leave(depth);
      }
    }
  }

  private void readEntry(JsonInput json) throws IOException {
    json.enterArray();
    if (!json.nextElement()) {
      throw json.unexpected("a time");
    }
    long unixNanos = json.signed64();
    if (!json.nextElement()) {
      throw json.unexpected("a line");
    }
    metadata.clear();
    try {
      json.written(line);
      if (json.nextElement()) {
        readLabels(json, metadata);
      }
      translation.write(StreamTranslation.unixNanos(unixNanos), line, metadata);
    } catch (DefectException e) {
      translation.drop(1, e.defect(), labels);
    } catch (LongTextException e) {
      translation.drop(1, ItemSize.TOO_LARGE, labels);
    }
  }
}
