/** Tests of the server's own telemetry. */
@NullMarked
package io.heliograph.server.telemetry;

import org.jspecify.annotations.NullMarked;
