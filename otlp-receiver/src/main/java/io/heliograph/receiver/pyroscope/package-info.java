/**
 * The two HTTP endpoints to which Pyroscope's agents send profiles. Start with {@link
 * io.heliograph.receiver.pyroscope.Pyroscope}. {@link io.heliograph.receiver.profile.ProfileInputs}
 * reads the bodies.
 *
 * <p>Headers are checked on an event loop, and bodies are translated on the receiver's workers.
 */
@NullMarked
package io.heliograph.receiver.pyroscope;

import org.jspecify.annotations.NullMarked;
