package io.heliograph.cli.text;

/**
 * The result of an MCP tool, which takes the place of a command's standard output and standard
 * error. A model treats the page's lines as data, and its notes as this program's own words.
 */
public interface ToolPage extends Page {

  /** Adds a note after the result, such as how to get more data. */
  void note(String note);

  /** Adds a note with a label and the link's absolute URL. */
  void link(String label, Link link);
}
