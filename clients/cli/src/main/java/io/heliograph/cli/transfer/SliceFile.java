package io.heliograph.cli.transfer;

import com.google.common.collect.Streams;
import com.google.common.hash.Hashing;
import com.google.common.hash.HashingOutputStream;
import com.google.protobuf.ByteString;
import io.heliograph.api.v1.QueryStatistics;
import io.heliograph.api.v1.ReadExportResponse;
import io.heliograph.cli.transfer.Manifest.DataFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.stream.Gatherers;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

/**
 * The result of writing one slice of an export.
 *
 * @param file empty if the slice has no items
 * @param statistics says whether data was missing
 */
record SliceFile(Optional<DataFile> file, QueryStatistics statistics) {

  /** Conversion and compression cost more than the server's scan. */
  private static final int BATCHES_AT_ONCE = 4;

  @SuppressWarnings("ArrayRecordComponent") // It is never compared.
  private record Encoded(ReadExportResponse batch, byte[] bytes) {}

  /**
   * Writes a file durably. Batches are compressed separately, in parallel.
   *
   * @param progress receives the number of items written so far
   */
  static SliceFile write(
      Path file,
      Manifest.Request request,
      Iterator<ReadExportResponse> batches,
      LongConsumer progress)
      throws IOException {
    Path temporary = StateFile.temporary(file);
    Iterator<Encoded> encoded =
        Streams.stream(batches)
            .gather(Gatherers.mapConcurrent(BATCHES_AT_ONCE, batch -> encode(request, batch)))
            .iterator();
    long items = 0;
    LongSummaryStatistics times = new LongSummaryStatistics();
    QueryStatistics statistics = QueryStatistics.getDefaultInstance();
    try (HashingOutputStream out =
        new HashingOutputStream(Hashing.sha256(), Files.newOutputStream(temporary))) {
      while (encoded.hasNext()) {
        Encoded next = encoded.next();
        statistics = next.batch.getStatistics();
        if (next.batch.getItemCount() > 0) {
          out.write(next.bytes);
          times.accept(next.batch.getFirstUnixNano());
          times.accept(next.batch.getLastUnixNano());
          items += next.batch.getItemCount();
          progress.accept(items);
        }
      }
      if (items == 0) {
        return new SliceFile(Optional.empty(), statistics);
      }
      StateFile.commit(file);
      String name = String.valueOf(file.getFileName());
      String sha256 = out.hash().toString();
      return new SliceFile(
          Optional.of(
              new DataFile(name, items, Files.size(file), sha256, times.getMin(), times.getMax())),
          statistics);
    } finally {
      Files.deleteIfExists(temporary);
    }
  }

  private static Encoded encode(Manifest.Request request, ReadExportResponse batch) {
    ByteString otlp = batch.getOtlp();
    return new Encoded(
        batch,
        switch (request.format()) {
          case OTLP -> gzip(request.signal().jsonLine(otlp));
          case FLAT -> gzip(FlatJson.lines(request.signal(), otlp));
          case PROTOBUF -> OtlpFile.encode(otlp);
        });
  }

  /** Concatenated gzip members are a valid gzip file. */
  private static byte[] gzip(byte[] text) {
    ByteArrayOutputStream member = new ByteArrayOutputStream(text.length / 4);
    try (OutputStream out = new FastGzip(member)) {
      out.write(text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return member.toByteArray();
  }

  private static final class FastGzip extends GZIPOutputStream {

    FastGzip(OutputStream out) throws IOException {
      super(out, 1 << 16);
      def.setLevel(Deflater.BEST_SPEED);
    }
  }
}
