/**
 * Bounded reading of untrusted profiles. {@link io.heliograph.base.profile.wire.Message} reads
 * protobuf, and a {@link io.heliograph.base.profile.wire.Budget} limits the work for one request.
 *
 * <p>The objects of a request are confined to one thread.
 */
@NullMarked
package io.heliograph.base.profile.wire;

import org.jspecify.annotations.NullMarked;
