/**
 * The OTLP receiver for gRPC and HTTP. It validates requests, admits them or applies backpressure,
 * appends their raw bytes to the ingest log, and acknowledges them.
 *
 * <p>Starting point: {@link io.heliograph.receiver.OtlpReceiver}, which opens both servers. Network
 * threads read the bytes. Decompression, validation and appending run on the receiver's workers,
 * except for small uncompressed gRPC requests. The response is sent when the log reports that the
 * bytes are durable. Other protocols are translated into OTLP before the log.
 */
@NullMarked
package io.heliograph.receiver;

import org.jspecify.annotations.NullMarked;
