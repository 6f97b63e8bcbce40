package io.heliograph.kafkalog;

import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

/**
 * Which topic has a name now, and how it began. Immutable.
 *
 * @param continuesData whether its first server had data from an earlier log
 * @param start when its first record was written; empty once retention has deleted that record
 */
public record TopicOrigin(UUID id, boolean continuesData, Optional<Instant> start) {}
