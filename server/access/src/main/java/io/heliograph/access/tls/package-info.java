/** TLS for the ports and for outgoing connections, from PEM files that are reloaded on change. */
@NullMarked
package io.heliograph.access.tls;

import org.jspecify.annotations.NullMarked;
