package io.heliograph.cli.tool;

import io.heliograph.cli.text.Link;
import java.util.Optional;

/**
 * Makes the links in the results of tools absolute. Immutable.
 *
 * @param url the server's URL, without a path
 */
public record Links(String url, Optional<String> tenant) {

  String absolute(Link link) {
    return url + link.with("tenant", tenant.orElse("")).text();
  }
}
