/** TLS of the ports and of outgoing connections, from PEM files that may change. */
@NullMarked
package io.heliograph.access.tls;

import org.jspecify.annotations.NullMarked;
