/** Identities and permissions: the types that tokens, logins and the gate share. */
@NullMarked
package io.heliograph.access;

import org.jspecify.annotations.NullMarked;
