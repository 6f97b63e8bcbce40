/**
 * The warm-up, which has the JVM compile the query code before the first real query.
 *
 * <p>Starting point: {@link io.heliograph.server.warmup.WarmUp}. It runs on the low-priority thread
 * {@code warm-up}, which starts a scratch server with threads of its own.
 */
@NullMarked
package io.heliograph.server.warmup;

import org.jspecify.annotations.NullMarked;
