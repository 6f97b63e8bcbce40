package io.heliograph.metricstore.read;

/**
 * A stored exemplar.
 *
 * @param series number of its series in the {@link ReadSource}
 * @param pointTime timestamp of its data point, in Unix nanoseconds
 * @param time timestamp of the exemplar, in Unix nanoseconds
 * @param message OTLP bytes of the Exemplar
 */
// Lives for one read and is never compared.
@SuppressWarnings("ArrayRecordComponent")
public record StoredExemplar(int series, long pointTime, long time, byte[] message) {}
