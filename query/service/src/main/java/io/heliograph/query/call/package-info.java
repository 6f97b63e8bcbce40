/**
 * Handling common to all API calls: tenant, read consistency, concurrency limits, threads and error
 * statuses.
 *
 * <p>Starting points: {@link io.heliograph.query.call.ReadInterceptor} reads a call's metadata, and
 * {@link io.heliograph.query.call.CallRunner} runs the call.
 */
@NullMarked
package io.heliograph.query.call;

import org.jspecify.annotations.NullMarked;
