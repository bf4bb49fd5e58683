package dev.kvorum.operator.node;

import dev.kvorum.operator.node.NodeAdmin.Door;
import java.util.List;
import java.util.Optional;

/** Calls the routes of the admin API that hold users. Blocks and throws as {@link NodeAdmin} does. */
public interface UserAdmin {

    /** The users as the doors of this node know them. Empty if the node is too old to have users. */
    Optional<List<UserReport>> users(Door door);

    /**
     * Creates or replaces a user. The same document changes nothing. With an unchanged password, the overlap of the
     * former one can only become shorter.
     */
    UserReport putUser(Door door, long session, String name, UserDocument user);

    /** Creates a user's own bucket. The same bucket again changes nothing. */
    void declareBucket(Door door, long session, BootstrapDocument.Bucket bucket);

    /** Deletes a user, if there is one. */
    void deleteUser(Door door, long session, String name);
}
