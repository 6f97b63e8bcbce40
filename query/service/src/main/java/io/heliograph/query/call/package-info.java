/**
 * The steps common to every call of the API: its tenant, how fresh its data must be, its thread,
 * and the statuses of its failures.
 *
 * <p>Starting points: {@link io.heliograph.query.call.ReadInterceptor} prepares a call, {@link
 * io.heliograph.query.call.CallRunner} runs it on a virtual thread.
 */
@NullMarked
package io.heliograph.query.call;

import org.jspecify.annotations.NullMarked;
