/** Sets up TLS, the gate, tokens, logins and the audit log from the settings and the stores. */
@NullMarked
package io.heliograph.server.access;

import org.jspecify.annotations.NullMarked;
