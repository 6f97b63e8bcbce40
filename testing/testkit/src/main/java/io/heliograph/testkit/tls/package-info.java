/** Certificates and keys that a test makes for itself. */
@NullMarked
package io.heliograph.testkit.tls;

import org.jspecify.annotations.NullMarked;
