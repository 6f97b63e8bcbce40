package io.heliograph.documentstore;

import java.util.regex.Pattern;

/**
 * Identifies a document of a tenant.
 *
 * @param kind its type, such as {@code dashboard}
 * @param name unique among the documents of its kind and owner
 * @param owner the owning user; empty if the document is shared by the tenant
 */
public record DocumentKey(String kind, String name, String owner)
    implements Comparable<DocumentKey> {

  /** The rule for a kind, for error messages. */
  public static final String KIND_RULE =
      "1 to 40 lower-case letters, digits or hyphens, a letter first";

  /** The rule for a name, for error messages. */
  public static final String NAME_RULE =
      "1 to 128 letters, digits or characters of -_., a letter or digit first";

  /** The rule for an owner, for error messages. */
  public static final String OWNER_RULE = "up to 200 characters, none of them a control character";

  /** Secrets are documents that only the secrets API reads and changes. */
  private static final String SECRET = "secret";

  private static final String SECRET_BINDING = "secret-binding";

  /** Notes also have their own API, and their own limit. */
  private static final String NOTE = "time-note";

  /** The comments, pins and decisions of users on an incident, which also have their own API. */
  public static final String INCIDENT_WORK = "incident-work";

  /** The kind of a team's definition. Users may have their own documents of the kind team. */
  public static final String TEAM = "access-team";

  private static final String TEAM_DELETION = "access-team-deletion";

  /** No principal has this name, so only administrators can change a team. */
  private static final String TEAM_OWNER = "role:administrator";

  private static final Pattern KIND = Pattern.compile("[a-z][a-z0-9-]{0,39}");
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_.-]{0,127}");
  private static final int OWNER_LENGTH_MAX = 200;

  /** Whether a document may be of this kind. */
  public static boolean isKind(String kind) {
    return KIND.matcher(kind).matches();
  }

  /** Whether a document may have this name. */
  public static boolean isName(String name) {
    return NAME.matcher(name).matches();
  }

  /** Whether a string is a valid owner or principal name. */
  public static boolean isOwner(String owner) {
    return owner.length() <= OWNER_LENGTH_MAX && owner.chars().noneMatch(Character::isISOControl);
  }

  /** The key of a tenant's secret. */
  public static DocumentKey ofSecret(String name) {
    return new DocumentKey(SECRET, name, "");
  }

  public boolean isSecret() {
    return kind.equals(SECRET);
  }

  /** The key of the document that lists where a secret may be sent. */
  public static DocumentKey ofSecretBinding(String name) {
    return new DocumentKey(SECRET_BINDING, name, "");
  }

  /** Whether this is the key of a secret binding, which only the server reads and writes. */
  public boolean isSecretBinding() {
    return kind.equals(SECRET_BINDING);
  }

  /** The key of a tenant's note (chart annotation). */
  public static DocumentKey ofNote(String id) {
    return new DocumentKey(NOTE, id, "");
  }

  public boolean isNote() {
    return kind.equals(NOTE);
  }

  /** The key of a team's definition. Clients see it as a shared document. */
  public static DocumentKey ofTeam(String name) {
    return new DocumentKey(TEAM, name, TEAM_OWNER);
  }

  public boolean isTeam() {
    return kind.equals(TEAM) && owner.equals(TEAM_OWNER);
  }

  /** The key of the document that records that a team of this name was deleted. */
  public static DocumentKey ofTeamDeletion(String name) {
    return new DocumentKey(TEAM_DELETION, name, TEAM_OWNER);
  }

  /** Whether the document belongs to one user. */
  public boolean isPrivate() {
    return !owner.isEmpty() && !isTeam();
  }

  /** Whether the kind, name and owner are valid. */
  boolean isValid() {
    return isKind(kind) && isName(name) && isOwner(owner);
  }

  @Override
  public int compareTo(DocumentKey other) {
    int order = kind.compareTo(other.kind);
    if (order == 0) {
      order = name.compareTo(other.name);
    }
    return order == 0 ? owner.compareTo(other.owner) : order;
  }

  @Override
  public String toString() {
    return kind + "/" + name + (isPrivate() ? " of " + owner : "");
  }
}
