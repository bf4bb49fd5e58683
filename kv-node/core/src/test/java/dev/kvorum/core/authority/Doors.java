package dev.kvorum.core.authority;

import dev.kvorum.core.authority.command.ClusterSetting;
import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.command.Command.AcceptLoss;
import dev.kvorum.core.authority.command.Command.AlterBucket;
import dev.kvorum.core.authority.command.Command.DeclareBucket;
import dev.kvorum.core.authority.command.Command.OpenSession;
import dev.kvorum.core.authority.command.Command.SetSetting;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.ring.BucketSettings;
import java.util.random.RandomGenerator;

/** Generates the commands that administrators and operators send to the simulated nodes. */
final class Doors {

    private Doors() {}

    static Command draw(RandomGenerator random, AuthorityState state) {
        return switch (random.nextInt(4)) {
            case 0 -> new OpenSession("operator");
            case 1 -> new SetSetting(ClusterSetting.MAX_CONCURRENT_MOVES_PER_NODE, random.nextInt(1, 60));
            case 2 -> new DeclareBucket(BucketSettings.named("b-" + random.nextInt(6)));
            default ->
                state.shards().isEmpty()
                        ? new AlterBucket(BucketSettings.named("default"))
                        : new AcceptLoss(0, state.shards().get(0).epoch());
        };
    }
}
