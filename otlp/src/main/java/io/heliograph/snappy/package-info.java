/**
 * Compresses the messages of Prometheus and Loki. It needs a native library, so it is not part of
 * {@code io.heliograph.wire}, which depends only on the JDK.
 */
@NullMarked
package io.heliograph.snappy;

import org.jspecify.annotations.NullMarked;
