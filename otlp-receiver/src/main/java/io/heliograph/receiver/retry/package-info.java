/**
 * Decides which export requests the stores may recognize as retries; see ADR 27.
 *
 * <p>Starting point: {@link io.heliograph.receiver.retry.DigestingLog}, which runs on the threads
 * that append.
 */
@NullMarked
package io.heliograph.receiver.retry;

import org.jspecify.annotations.NullMarked;
