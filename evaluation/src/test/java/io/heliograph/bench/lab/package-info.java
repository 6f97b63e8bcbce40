/** Tests of the package of the same name. */
@NullMarked
package io.heliograph.bench.lab;

import org.jspecify.annotations.NullMarked;
