package io.heliograph.gateway.loki;

import com.fasterxml.jackson.core.JsonGenerator;
import io.heliograph.api.v1.QueryStatistics;
import java.io.IOException;

/** Writes query statistics. Loki's other counters have no equivalent and are omitted. */
final class StatisticsJson {

  private static final double NANOS_PER_SECOND = 1e9;

  private StatisticsJson() {}

  /**
   * Writes the field {@code stats}.
   *
   * @param entries the number of lines or series in the result
   */
  static void write(JsonGenerator out, QueryStatistics statistics, int entries) throws IOException {
    double seconds = statistics.getElapsedNanos() / NANOS_PER_SECOND;
    long bytes = statistics.getBytesDecoded();
    out.writeObjectFieldStart("stats");
    out.writeObjectFieldStart("summary");
    out.writeNumberField("bytesProcessedPerSecond", seconds == 0 ? 0 : (long) (bytes / seconds));
    out.writeNumberField("totalBytesProcessed", bytes);
    out.writeNumberField("execTime", seconds);
    out.writeNumberField("totalEntriesReturned", entries);
    out.writeEndObject();
    out.writeObjectFieldStart("querier");
    out.writeObjectFieldStart("store");
    out.writeNumberField("totalChunksRef", statistics.getPagesCandidate());
    out.writeNumberField("totalChunksDownloaded", statistics.getPagesDecoded());
    out.writeEndObject();
    out.writeEndObject();
    out.writeEndObject();
  }
}
