/** Generates certificates and keys for tests. */
@NullMarked
package io.heliograph.testkit.tls;

import org.jspecify.annotations.NullMarked;
