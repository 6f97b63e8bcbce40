package io.heliograph.receiver.ingest;

import java.time.Duration;

/**
 * The limits on one request's size and duration.
 *
 * @param maxBytes the maximum size after decompression
 * @param timeout the time in which the request must arrive completely
 */
public record RequestLimits(int maxBytes, Duration timeout) {}
