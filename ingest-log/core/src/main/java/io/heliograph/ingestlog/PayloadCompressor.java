package io.heliograph.ingestlog;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdCompressCtx;
import com.github.luben.zstd.ZstdException;
import io.heliograph.base.process.ProcessBudget;
import java.util.Arrays;
import java.util.concurrent.ArrayBlockingQueue;
import org.jspecify.annotations.Nullable;

/**
 * Compresses a payload into a Zstandard frame if the saving is worthwhile. Runs on the appending
 * threads, so that it uses as many cores as the receiver does. Thread-safe.
 */
public final class PayloadCompressor implements AutoCloseable {

  /** One of Zstandard's fast levels, which are negative. ADR 2 explains the choice. */
  private static final int LEVEL = -3;

  /** Smaller payloads are stored uncompressed, because compression costs more than it saves. */
  private static final int COMPRESSED_BYTES_MIN = 4096;

  /** A payload is stored compressed if that saves at least one part in this many. */
  private static final int MIN_SAVING_DIVISOR = 8;

  /** Scratch arrays beyond this size are not kept. */
  private static final int SCRATCH_BYTES_MAX = 4 << 20;

  private final ArrayBlockingQueue<Compressor> idle =
      new ArrayBlockingQueue<>(ProcessBudget.OF_THIS_PROCESS.threads());

  /** A compression context with an output buffer. Confined to the thread that took it. */
  private static final class Compressor {

    private final ZstdCompressCtx context = new ZstdCompressCtx();
    private byte[] scratch = new byte[0];

    byte[] scratch(int payloadLength) {
      int bound = Math.toIntExact(Zstd.compressBound(payloadLength));
      if (scratch.length >= bound) {
        return scratch;
      }
      if (bound > SCRATCH_BYTES_MAX) {
        // Allocate only as much as would be stored, to limit memory use for a large payload.
        return new byte[maxStoredLength(payloadLength)];
      }
      scratch = new byte[bound];
      return scratch;
    }
  }

  /** Returns the compressed payload, or null if it is better stored uncompressed. */
  public byte @Nullable [] compress(IngestFrame frame) {
    if (!shouldCompress(frame)) {
      return null;
    }
    Compressor compressor = take();
    try {
      byte[] scratch = compressor.scratch(frame.payloadLength());
      int length =
          compressor.context.compressByteArray(
              scratch,
              0,
              scratch.length,
              frame.payload(),
              frame.payloadOffset(),
              frame.payloadLength());
      return length <= maxStoredLength(frame.payloadLength())
          ? Arrays.copyOf(scratch, length)
          : null;
    } catch (ZstdException e) {
      if (e.getErrorCode() != Zstd.errDstSizeTooSmall()) {
        throw e;
      }
      return null;
    } finally {
      release(compressor);
    }
  }

  private static int maxStoredLength(int payloadLength) {
    return payloadLength - payloadLength / MIN_SAVING_DIVISOR;
  }

  /**
   * OTLP metrics are not compressed: they shrink by only 40%, at a seventh of their total CPU cost.
   * Remote write repeats all labels with every sample, and shrinks by over 90%.
   */
  private static boolean shouldCompress(IngestFrame frame) {
    return frame.payloadLength() >= COMPRESSED_BYTES_MIN
        && (frame.kind() != FrameKind.METRICS || RemoteWriteFrames.isRemoteWrite(frame));
  }

  private Compressor take() {
    Compressor pooled = idle.poll();
    if (pooled != null) {
      return pooled;
    }
    Compressor compressor = new Compressor();
    compressor.context.setLevel(LEVEL);
    return compressor;
  }

  private void release(Compressor compressor) {
    if (!idle.offer(compressor)) {
      compressor.context.close();
    }
  }

  /** Frees the contexts that are not in use. */
  @Override
  public void close() {
    Compressor compressor = idle.poll();
    while (compressor != null) {
      compressor.context.close();
      compressor = idle.poll();
    }
  }
}
