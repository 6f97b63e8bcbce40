package io.heliograph.receiver.ingest;

import io.heliograph.ingestlog.Signal;
import java.util.Optional;

/**
 * A summary of one request and its outcome, for users who troubleshoot ingestion.
 *
 * @param receivedUnixNanos when the request was received
 * @param peer the client's address
 * @param protocol the protocol name, as in {@link IngestRequest}
 * @param signal empty if the request did not specify one
 * @param tenant the request's tenant
 * @param sizeBytes the size of the OTLP protobuf; 0 if it could not be read
 * @param sampleTraceId 32 hexadecimal digits of one trace in an accepted request, otherwise empty
 */
public record IngestEvent(
    long receivedUnixNanos,
    String peer,
    String protocol,
    Optional<Signal> signal,
    String tenant,
    long sizeBytes,
    IngestOutcome outcome,
    String sampleTraceId) {}
