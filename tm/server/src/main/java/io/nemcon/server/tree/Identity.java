package io.nemcon.server.tree;

/**
 * Somebody whom an ACL can name, such as {@code digest:alice:HASH} or {@code ip:10.0.0.7}.
 *
 * @param id for the scheme {@code digest} the user's name and the hash of the password, never the password itself
 */
public record Identity(String scheme, String id) {

    public static final String DIGEST = "digest";
    public static final String IP = "ip";

    public static final Identity ANYONE = new Identity("world", "anyone");
}
