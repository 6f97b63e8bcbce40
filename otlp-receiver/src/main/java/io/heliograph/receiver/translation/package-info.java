/**
 * The parts shared by the protocols that are translated into OTLP.
 *
 * <p>Starting points: {@link io.heliograph.receiver.translation.PushService}, which receives their
 * requests over HTTP, and {@link io.heliograph.receiver.translation.DefectTally}, which reports
 * dropped items to clients. A translation runs on the receiver's workers, one thread per request.
 */
@NullMarked
package io.heliograph.receiver.translation;

import org.jspecify.annotations.NullMarked;
