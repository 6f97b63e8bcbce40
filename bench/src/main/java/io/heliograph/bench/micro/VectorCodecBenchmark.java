package io.heliograph.bench.micro;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.metricstore.codec.Effort;
import io.heliograph.metricstore.codec.VectorDecoder;
import io.heliograph.metricstore.codec.VectorEncoder;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.IntToDoubleFunction;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/** Measures encoding and decoding full vectors of doubles with the metric store's codec. */
@State(Scope.Thread)
@BenchmarkMode(Mode.Throughput)
@OutputTimeUnit(TimeUnit.SECONDS)
@Fork(1)
@Warmup(iterations = 3, time = 2)
@Measurement(iterations = 50, time = 200, timeUnit = TimeUnit.MILLISECONDS)
public class VectorCodecBenchmark {

  /** Enough vectors that the branch predictor cannot memorize them. */
  private static final int VECTORS = 64;

  private static final int VALUES = VECTORS * VectorEncoder.LENGTH;

  /** The pattern of the values. */
  public enum Shape {
    /** An integer counter. */
    COUNTER,
    /** Measurements with three decimal places. */
    DECIMAL,
    /** All bits of the mantissa are noise. */
    NOISE
  }

  @Param Shape shape = Shape.COUNTER;

  private final VectorEncoder encoder = new VectorEncoder(Effort.FULL);
  private final VectorDecoder decoder = new VectorDecoder();
  private final ByteOutput out = new ByteOutput(VALUES * Long.BYTES);
  private final long[] values = new long[VALUES];
  private final long[] decoded = new long[VectorEncoder.LENGTH];
  private byte[] encoded = {};

  @Setup
  public void makeValues() {
    SplittableRandom random = new SplittableRandom(1);
    double[] counter = {0};
    IntToDoubleFunction value =
        switch (shape) {
          case COUNTER -> i -> counter[0] += random.nextInt(100);
          case DECIMAL -> i -> Math.round(1_000 * (50 + random.nextGaussian())) / 1_000.0;
          case NOISE -> i -> random.nextGaussian();
        };
    for (int i = 0; i < VALUES; i++) {
      values[i] = Double.doubleToRawLongBits(value.applyAsDouble(i));
    }
    encodeAll();
    encoded = out.toByteArray();
  }

  private void encodeAll() {
    out.clear();
    encoder.forget();
    for (int from = 0; from < VALUES; from += VectorEncoder.LENGTH) {
      encoder.encodeDoubles(values, from, VectorEncoder.LENGTH, out);
    }
  }

  @Benchmark
  public int encode(Handled handled) {
    encodeAll();
    handled.items += VALUES;
    handled.bytes += out.length();
    return out.length();
  }

  /** Reuses one output buffer, like a reader that iterates over vectors. */
  @Benchmark
  public long decode(Handled handled) {
    ByteInput in = new ByteInput(encoded);
    for (int from = 0; from < VALUES; from += VectorEncoder.LENGTH) {
      decoder.decodeDoubles(in, decoded, 0, VectorEncoder.LENGTH);
    }
    handled.items += VALUES;
    handled.bytes += encoded.length;
    return decoded[VectorEncoder.LENGTH - 1];
  }
}
