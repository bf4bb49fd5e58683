package dev.kvorum.core.authority.rules;

import dev.kvorum.core.authority.command.Cause;
import dev.kvorum.core.authority.command.ClusterSetting;
import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.command.Command.AcceptLoss;
import dev.kvorum.core.authority.command.Command.AlterBucket;
import dev.kvorum.core.authority.command.Command.BarrierPassed;
import dev.kvorum.core.authority.command.Command.ChangeRing;
import dev.kvorum.core.authority.command.Command.ChooseVoters;
import dev.kvorum.core.authority.command.Command.DeclareBucket;
import dev.kvorum.core.authority.command.Command.DeclareLost;
import dev.kvorum.core.authority.command.Command.DeleteBucket;
import dev.kvorum.core.authority.command.Command.DeleteUser;
import dev.kvorum.core.authority.command.Command.Found;
import dev.kvorum.core.authority.command.Command.MoveHome;
import dev.kvorum.core.authority.command.Command.NewVolume;
import dev.kvorum.core.authority.command.Command.OpenSession;
import dev.kvorum.core.authority.command.Command.PutUser;
import dev.kvorum.core.authority.command.Command.RaiseFeatureLevel;
import dev.kvorum.core.authority.command.Command.Rebuilt;
import dev.kvorum.core.authority.command.Command.Recover;
import dev.kvorum.core.authority.command.Command.Register;
import dev.kvorum.core.authority.command.Command.Retire;
import dev.kvorum.core.authority.command.Command.SetSetting;
import dev.kvorum.core.authority.command.Command.SplitShards;
import dev.kvorum.core.authority.command.CommandId;
import dev.kvorum.core.authority.command.CommandResult;
import dev.kvorum.core.authority.command.CommandResult.Refused;
import dev.kvorum.core.authority.command.CommandResult.SessionOpened;
import dev.kvorum.core.authority.command.Proof;
import dev.kvorum.core.authority.command.RefusalCode;
import dev.kvorum.core.authority.command.Start;
import dev.kvorum.core.authority.command.Submission;
import dev.kvorum.core.authority.command.VolumeId;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.authority.state.Charter;
import dev.kvorum.core.authority.state.NodeEntry;
import dev.kvorum.core.authority.state.OperatorSession;
import dev.kvorum.core.authority.state.Recents;
import dev.kvorum.core.authority.state.ShardState;
import dev.kvorum.core.authority.state.StateDraft;
import dev.kvorum.core.ring.Bootstrap;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Ring;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Applies the commands in the authority's log to the replicated state. This is a pure function of the state and the log
 * entry, with the same result in every process and on every replay. A refused command changes nothing, except that its
 * answer may be stored for retries ({@link Command#isRemembered()}).
 */
public final class Rules {

    /**
     * In a recovery by force, epochs and session numbers jump to the next multiple of this number. The lost generation
     * may have given out numbers that the survivor never saw, and none may be used twice.
     */
    static final long RECOVERY_BLOCK = 1L << 20;

    private final Shards shards = new Shards();
    private final RegistrationRules registrations = new RegistrationRules(shards);
    private final Buckets buckets = new Buckets();

    private Rules() {}

    public static Rules standard() {
        return new Rules();
    }

    /** The state of a new cluster: its bootstrap document, applied as the first command of the log. */
    public static AuthorityState found(Bootstrap document) {
        Submission founding = new Submission(new CommandId(0, 0), 0, 0, new Command.Found(document));
        return standard().apply(AuthorityState.EMPTY, 1, founding).state();
    }

    /** The same at this feature level, for a cluster whose nodes never register. */
    public static AuthorityState foundAt(Bootstrap document, int featureLevel) {
        StateDraft draft = new StateDraft(found(document));
        draft.featureLevel = featureLevel;
        return draft.toState();
    }

    /**
     * The result of applying a log entry.
     *
     * @param index of the entry that the answer belongs to: the one that was applied, or an earlier copy of the same
     *     command
     */
    public record Applied(AuthorityState state, long index, CommandResult answer) {}

    /**
     * Applies the entry at {@code index} of the log.
     *
     * @param index higher than that of every entry applied before
     */
    public Applied apply(AuthorityState state, long index, Submission entry) {
        if (!entry.command().isRemembered()) {
            return carryOut(state, index, entry);
        }
        Recents.Recent earlier = state.recents().find(entry.id());
        if (earlier != null) {
            boolean same = earlier.digest() == entry.digest();
            return new Applied(state, earlier.index(), same ? earlier.answer() : otherCommand(entry));
        }
        boolean forgotten = entry.basis() < state.recents().floor();
        if (forgotten) {
            return new Applied(state, index, tooLate(entry, state));
        }
        Applied applied = carryOut(state, index, entry);
        StateDraft draft = new StateDraft(applied.state());
        draft.recents = draft.recents.with(new Recents.Recent(entry.id(), index, entry.digest(), applied.answer()));
        return new Applied(draft.toState(), index, applied.answer());
    }

    private static CommandResult otherCommand(Submission entry) {
        return new Refused(
                RefusalCode.BAD_REQUEST, "command " + entry.id() + " asked for something else before; use a new id");
    }

    private static CommandResult tooLate(Submission entry, AuthorityState state) {
        return new Refused(
                RefusalCode.TOO_LATE,
                "command " + entry.id() + " was first sent at index " + entry.basis() + ", answers up to "
                        + state.recents().floor() + " are forgotten; look whether it took effect, then send a new one");
    }

    private Applied carryOut(AuthorityState state, long index, Submission entry) {
        StateDraft draft = new StateDraft(state);
        CommandResult answer = refusal(state, entry);
        if (answer == null) {
            answer = carryOut(draft, entry.command());
        }
        boolean refused = answer instanceof Refused;
        if (!refused) {
            Moves.advance(draft);
            Backups.requireJointCut(draft);
            ChangeLogs.follow(state, entry.command(), draft);
        }
        return new Applied(refused ? state : draft.toState(), index, answer);
    }

    private @Nullable CommandResult refusal(AuthorityState state, Submission entry) {
        if (!state.isFounded() && !(entry.command() instanceof Found)) {
            return new Refused(RefusalCode.NOT_FOUNDED, "the cluster is not bootstrapped yet; try again in a moment");
        }
        long present = state.session().number();
        if (entry.session() == 0 || entry.session() == present) {
            return null;
        }
        return entry.session() < present
                ? new Refused(
                        RefusalCode.SESSION_SUPERSEDED,
                        "operator session " + entry.session() + " ended when "
                                + state.session().operator() + " opened session " + present
                                + "; this operator must stop")
                : new Refused(
                        RefusalCode.SESSION_UNKNOWN,
                        "operator session " + entry.session() + " was never opened, the present one is " + present
                                + "; open one");
    }

    private CommandResult carryOut(StateDraft draft, Command command) {
        return switch (command) {
            case Found(Bootstrap document) -> found(draft, document);
            case Register(Start start) -> registrations.register(draft, start);
            case NewVolume(Start start, Proof proof) -> registrations.newVolume(draft, start, proof);
            case BarrierPassed passed -> shards.passed(draft, passed);
            case Rebuilt rebuilt -> shards.rebuilt(draft, rebuilt);
            case Command.Reports gathered -> takeAll(draft, gathered);
            case DeclareLost lost -> lose(draft, lost);
            case AcceptLoss(int shard, long epoch) -> shards.accept(draft, shard, epoch);
            case Retire(NodeId node, VolumeId volume) -> shards.retire(draft, node, volume);
            case ChangeRing change -> RingChanges.change(draft, change);
            case Command.NoteSilent(List<NodeId> nodes) -> RingChanges.noteSilent(draft, nodes);
            case SplitShards(int number) -> Backups.split(draft, number);
            case Command.ChangeJobs(var change) -> Backups.change(draft, change);
            case Command.ChangeTheLog(var change) -> ChangeLogs.change(draft, change);
            case Command.PaceMoves report -> RingChanges.pace(draft, report);
            case MoveHome move -> RingChanges.moveHome(draft, move);
            case OpenSession(String operator) -> open(draft, operator);
            case DeclareBucket(BucketSettings settings) -> buckets.declare(draft, settings);
            case AlterBucket(BucketSettings settings) -> buckets.alter(draft, settings);
            case Command.Configure change -> buckets.configure(draft, change);
            case DeleteBucket(String id) -> buckets.delete(draft, id);
            case PutUser put -> Accounts.put(draft, put);
            case DeleteUser(String name) -> Accounts.delete(draft, name);
            case SetSetting(ClusterSetting setting, long value) -> set(draft, setting, value);
            case RaiseFeatureLevel(int level) -> raise(draft, level);
            case ChooseVoters(List<NodeId> from, List<NodeId> voters) -> choose(draft, from, voters);
            case Recover(long generation, List<NodeId> voters) -> recover(draft, generation, voters);
        };
    }

    /** A refused report has left the draft as it was. */
    private CommandResult takeAll(StateDraft draft, Command.Reports gathered) {
        gathered.reports().forEach(report -> carryOut(draft, report));
        return draft.done();
    }

    private CommandResult lose(StateDraft draft, DeclareLost lost) {
        CommandResult unsafe = lost.cause() == Cause.IF_SAFE ? SafeLoss.refusal(draft, lost) : null;
        return unsafe != null ? unsafe : shards.lose(draft, lost.node(), lost.volume());
    }

    // ---- the cluster as a whole

    private static CommandResult found(StateDraft draft, Bootstrap document) {
        if (draft.epoch > 0) {
            return draft.charter.documentHash() == document.contentHash()
                    ? draft.done()
                    : new Refused(
                            RefusalCode.CLUSTER_CONFLICT,
                            "cluster " + draft.charter.clusterId() + " was bootstrapped with another document");
        }
        Ring ring = Ring.of(document);
        draft.charter = Charter.of(document);
        draft.epoch = ring.epoch();
        document.nodes().forEach(node -> draft.put(NodeEntry.expected(node)));
        ring.entries().forEach(entry -> draft.shards.add(ShardState.founded(entry)));
        draft.voters = document.voters();
        draft.buckets.addAll(document.buckets());
        draft.weakestWrite = Buckets.weakestWrite(document.factor(), document.buckets());
        // No older build can read this document, so the level shuts none out.
        draft.featureLevel = Math.max(draft.featureLevel, document.neededLevel());
        return draft.done();
    }

    private CommandResult open(StateDraft draft, String operator) {
        long number = draft.session.number() + 1;
        draft.session = new OperatorSession(number, operator);
        return new SessionOpened(draft.session.number());
    }

    private static CommandResult set(StateDraft draft, ClusterSetting setting, long value) {
        if (!setting.allows(value)) {
            return new Refused(RefusalCode.BAD_REQUEST, setting.word() + " is " + value + "; use " + setting.range());
        }
        draft.settings.put(setting, value);
        return draft.done();
    }

    private static CommandResult raise(StateDraft draft, int level) {
        for (NodeEntry node : draft.nodes.values()) {
            if (node.isCurrent() && node.featureLevel() < level) {
                return new Refused(RefusalCode.BUILD_TOO_OLD, whyBelow(level, node));
            }
        }
        if (begins(Feature.PRIVATE_BUCKETS, draft, level)) {
            Buckets.markPrivate(draft);
        }
        if (begins(Feature.SKIPPED_NUMBERS, draft, level) && draft.charter.generation() > 1) {
            Buckets.skipNumbers(draft);
            // The lanes search for keys to purge when a row changes.
            draft.toState().rows().forEach(draft::announce);
        }
        draft.featureLevel = Math.max(draft.featureLevel, level);
        return draft.done();
    }

    private static boolean begins(Feature feature, StateDraft draft, int level) {
        return draft.featureLevel < feature.level() && level >= feature.level();
    }

    private static String whyBelow(int level, NodeEntry node) {
        String name = node.node().name();
        return node.featureLevel() == 0 && node.registered() == null
                ? "feature level " + level + " must wait for node " + name
                        + ", which has not registered yet; try again when it has started"
                : "feature level " + level + " is not known to node " + name + ", whose build knows "
                        + node.featureLevel() + "; roll it first";
    }

    // ---- voters

    private static CommandResult choose(StateDraft draft, List<NodeId> from, List<NodeId> voters) {
        if (!from.equals(draft.voters)) {
            return new Refused(RefusalCode.STALE, "the voters are " + draft.voters + " by now; decide again");
        }
        String wrong = wrongVoters(draft, voters);
        if (wrong != null) {
            return new Refused(RefusalCode.BAD_REQUEST, wrong);
        }
        draft.voters = voters;
        return draft.done();
    }

    private static @Nullable String wrongVoters(StateDraft draft, List<NodeId> voters) {
        if (voters.size() % 2 == 0 || voters.size() > VoterChoice.MAX) {
            return "the number of voters is " + voters.size() + "; use 1, 3 or 5";
        }
        if (voters.stream().distinct().count() < voters.size()) {
            return "a voter is named twice in " + voters + "; name each once";
        }
        for (NodeId voter : voters) {
            NodeEntry node = draft.nodes.get(voter);
            if (node == null || !node.isCurrent()) {
                return "voter " + voter + " is "
                        + (node == null ? "unknown" : node.state().word()) + "; choose another";
            }
        }
        return null;
    }

    /**
     * Applies the first command after a recovery by force. The lost generation may have decided more than this state
     * contains, and unreachable nodes may still hold those decisions. So the epochs of the ring and of every shard, and
     * the session number, jump ahead. Otherwise such an old decision could pass for a newer one.
     */
    private CommandResult recover(StateDraft draft, long generation, List<NodeId> voters) {
        if (generation == draft.charter.generation() && voters.equals(draft.voters)) {
            return draft.done();
        }
        if (generation != draft.charter.generation() + 1) {
            return new Refused(
                    RefusalCode.STALE,
                    "the cluster is at generation " + draft.charter.generation()
                            + "; a recovery leads to the next, not to " + generation);
        }
        String wrong = wrongVoters(draft, voters);
        if (wrong != null) {
            return new Refused(RefusalCode.BAD_REQUEST, wrong);
        }
        draft.charter = draft.charter.recovered(generation);
        draft.voters = voters;
        draft.session = new OperatorSession(block(draft.session.number()), draft.session.operator());
        draft.epoch = block(draft.epoch);
        draft.jobs = draft.jobs.afterRecovery();
        if (draft.featureLevel >= Feature.SKIPPED_NUMBERS.level()) {
            Buckets.skipNumbers(draft);
            Accounts.skipRevisions(draft);
        }
        shards.renewAll(draft);
        return draft.done();
    }

    /** The first multiple of {@link #RECOVERY_BLOCK} above the number. */
    static long block(long number) {
        return (number / RECOVERY_BLOCK + 1) * RECOVERY_BLOCK;
    }
}
