package dev.kvorum.core.authority;

import dev.kvorum.core.authority.AuthorityEffect.ChangeMembers;
import dev.kvorum.core.authority.AuthorityEffect.Installed;
import dev.kvorum.core.authority.AuthorityEffect.Propose;
import dev.kvorum.core.authority.AuthorityEffect.RingChanged;
import dev.kvorum.core.authority.AuthorityEffect.Send;
import dev.kvorum.core.authority.AuthorityEffect.Trace;
import dev.kvorum.core.authority.AuthorityEffect.Trouble;
import dev.kvorum.core.authority.AuthorityEffect.Unanswered;
import dev.kvorum.core.authority.AuthorityInput.Agreed;
import dev.kvorum.core.authority.AuthorityInput.Committed;
import dev.kvorum.core.authority.AuthorityInput.ConfigurationChanged;
import dev.kvorum.core.authority.AuthorityInput.Install;
import dev.kvorum.core.authority.AuthorityInput.LeaderChanged;
import dev.kvorum.core.authority.AuthorityInput.MembersChanged;
import dev.kvorum.core.authority.AuthorityInput.ProposalRefused;
import dev.kvorum.core.authority.AuthorityInput.Received;
import dev.kvorum.core.authority.AuthorityInput.Settled;
import dev.kvorum.core.authority.AuthorityInput.Stored;
import dev.kvorum.core.authority.AuthorityInput.Submit;
import dev.kvorum.core.authority.AuthorityInput.Tick;
import dev.kvorum.core.authority.AuthorityMessage.Forward;
import dev.kvorum.core.authority.AuthorityMessage.IAm;
import dev.kvorum.core.authority.AuthorityMessage.NotLeader;
import dev.kvorum.core.authority.AuthorityMessage.Reply;
import dev.kvorum.core.authority.AuthorityMessage.WhoAreYou;
import dev.kvorum.core.authority.Waiting.Asker;
import dev.kvorum.core.authority.Waiting.Purpose;
import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.command.CommandId;
import dev.kvorum.core.authority.command.CommandResult;
import dev.kvorum.core.authority.command.MovePace;
import dev.kvorum.core.authority.command.Submission;
import dev.kvorum.core.authority.command.VolumeId;
import dev.kvorum.core.authority.rules.Rules;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.authority.state.StateForm.Snapshot;
import dev.kvorum.core.authority.state.StoredState;
import dev.kvorum.core.request.Outcome;
import dev.kvorum.core.ring.Bootstrap;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.step.Invariants;
import dev.kvorum.core.step.Machine;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * One node's part of the authority, the replicated state machine that decides the ring, the nodes' identities and the
 * buckets. Forwards commands to the Raft leader, applies the committed ones, stores the resulting state, and hands it
 * to the lanes. On the leader it also founds the cluster, chooses the voters, and checks that a node which returns on a
 * new volume is not still running on its old one.
 *
 * <p>Only the control thread calls this class. The lanes never wait for it: they use the last state handed over.
 */
public final class Authority implements Machine<AuthorityInput, AuthorityEffect> {

    /** How often the shell must pass a {@link Tick} to {@link #step}, in milliseconds. */
    public static final int TICK_MS = 100;

    private static final int DUTY_MS = 1_000;

    private final NodeId self;
    private final AuthorityConfig config;
    private final RandomGenerator random;
    private final Rules rules;
    private final Keeper keeper;
    private final Submissions submissions;
    private final Registration registration;
    private final PlaceProofs proofs;
    private final LeaderDuties duties;
    private final Contacts contacts;
    private final Adoption adoption;
    private final ReportPace barrierPace = new ReportPace();
    private final ReportPace rebuiltPace = new ReportPace();
    private final ReportPace sharePace = new ReportPace();
    private final ReportTurns turns = new ReportTurns();
    private final GatheredReports gathered = new GatheredReports();
    private final Map<Long, CommandId> proposals = new LinkedHashMap<>();

    private @Nullable NodeId leader;
    private @Nullable ConfigurationChanged configuration;
    private SortedSet<NodeId> alive = new TreeSet<>();
    private long lastOpId;
    private long nextDutyMs;
    private @Nullable Snapshot installing;

    private long nowMs;
    private Consumer<? super AuthorityEffect> out = effect -> {};

    /**
     * @param document the bootstrap document; null if this node joined an existing cluster
     * @param stored the replicated state as it was read from this node's disk
     * @param random must not be shared with other code
     */
    public Authority(
            Arrival arrival,
            @Nullable Bootstrap document,
            StoredState stored,
            AuthorityConfig config,
            RandomGenerator random) {
        this.self = arrival.start().node().id();
        this.config = config;
        this.random = random;
        this.rules = Rules.standard();
        this.keeper = new Keeper(stored);
        this.submissions = new Submissions(config);
        this.registration = new Registration(arrival, config, random);
        this.proofs = new PlaceProofs(random);
        this.duties = new LeaderDuties(document);
        this.contacts = new Contacts(self, document);
        this.adoption = new Adoption(document);
    }

    /** The replicated state after the last applied log entry. It may not be on this node's disk yet. */
    public AuthorityState state() {
        return keeper.newest().state();
    }

    /** The index of the last log entry that was applied. */
    public long appliedIndex() {
        return keeper.newest().index();
    }

    /** The latest state on this node's disk. Raft may compact its log up to here, and send this snapshot instead. */
    public Snapshot durable() {
        return keeper.durable();
    }

    /** The Raft leader as far as this node knows; null when it knows of none. */
    public @Nullable NodeId leader() {
        return leader;
    }

    public boolean isLeader() {
        return self.equals(leader);
    }

    /** How many commands wait for an answer at this node. */
    public int waiting() {
        return submissions.size();
    }

    /** The voters and learners that Raft should have; null if it has them already, or if this node is not leader. */
    public @Nullable LogMembers wantedMembers() {
        return isLeader() ? duties.members(state(), configuration) : null;
    }

    /**
     * Shows this object a log entry that an earlier process has applied, so that it learns which builds have run in the
     * cluster. Call it before the first {@link #step}, for the entries in their order.
     */
    public void recall(Agreed entry) {
        duties.onApplied(entry);
    }

    @Override
    public void step(long stepNowMs, AuthorityInput input, Consumer<? super AuthorityEffect> sink) {
        nowMs = stepNowMs;
        out = sink;
        submissions.beginStep(nowMs, out);
        switch (input) {
            case Tick() -> onTick();
            case Submit submit -> onSubmit(submit);
            case Received(NodeId from, AuthorityMessage message) -> onMessage(from, message);
            case LeaderChanged(NodeId next, long ignored) -> onLeader(next);
            case Committed(List<Agreed> entries) -> onCommitted(entries);
            case ProposalRefused(long opId) -> gathered.onEnded(proposals.remove(opId));
            case ConfigurationChanged changed -> configuration = changed;
            case Install(Snapshot snapshot) -> onInstall(snapshot);
            case Stored(long opId) -> onStored(opId);
            case Settled(long epoch) -> report(() -> adoption.settle(epoch));
            case AuthorityInput.Rebuilt(int shard, long epoch) -> report(() -> adoption.rebuild(shard, epoch));
            case AuthorityInput.BackgroundShare(int perMille) -> adoption.pace(MovePace.atShare(perMille));
            case MembersChanged(SortedSet<NodeId> now) -> alive = now;
            case AuthorityInput.Introduced(List<NodeId> nodes) -> contacts.introduce(nodes);
        }
    }

    // ---- time

    private void onTick() {
        if (!adoption.hasBegun()) {
            adopt();
        }
        submissions.due().forEach(this::dispatch);
        proofs.expired(nowMs).forEach(this::propose);
        register();
        proposeGathered();
        if (turns.takeTurn(nowMs, keeper.durable().state(), self)) {
            report(true);
        }
        if (nowMs >= nextDutyMs) {
            nextDutyMs = nowMs + DUTY_MS;
            report(false);
            lead();
        }
    }

    private void register() {
        Command due = submissions.has(Purpose.REGISTRATION) ? null : registration.due(nowMs, state());
        if (due != null) {
            ask(due, Purpose.REGISTRATION);
        }
    }

    private void lead() {
        if (!isLeader()) {
            return;
        }
        LeaderDuties.Due due = duties.due(nowMs, keeper.newest(), configuration, answering());
        if (due != null) {
            askAsLeader(due.command(), due.purpose());
        }
        if (wantedMembers() != null) {
            out.accept(new ChangeMembers());
        }
    }

    private SortedSet<NodeId> answering() {
        TreeSet<NodeId> answering = new TreeSet<>(alive);
        answering.add(self);
        return answering;
    }

    private void askAsLeader(@Nullable Command command, Purpose purpose) {
        if (command != null && !submissions.has(purpose)) {
            trace(new AuthorityTrace.Asked(command));
            ask(command, purpose);
        }
    }

    // ---- commands

    private void onSubmit(Submit submit) {
        if (submissions.isFull()) {
            out.accept(new Unanswered(submit.ticket(), Trouble.OVERLOADED, Outcome.NOT_APPLIED));
            return;
        }
        Submission submission =
                new Submission(CommandId.mint(random), appliedIndex(), submit.session(), submit.command());
        dispatch(submissions.add(submission, new Asker.Door(submit.ticket())));
    }

    private void ask(Command command, Purpose purpose) {
        Submission submission = new Submission(CommandId.mint(random), appliedIndex(), 0, command);
        dispatch(submissions.add(submission, new Asker.Own(purpose)));
    }

    private void dispatch(Waiting each) {
        if (!isLeader()) {
            submissions.forward(each, nextHop(each));
            return;
        }
        each.sent = true;
        each.nextTryMs = nowMs + config.retryMs();
        Submission asked = PlaceProofs.withoutProof(each.submission);
        if (!gathered.hold(asked, state()) && !proofs.asks(nowMs, state(), asked, out)) {
            propose(asked);
        }
    }

    private void proposeGathered() {
        Submission reports = gathered.due(nowMs, appliedIndex(), state(), random);
        if (reports != null) {
            propose(reports);
        }
    }

    private @Nullable NodeId nextHop(Waiting each) {
        NodeId known = each.hint != null ? each.hint : leader;
        return known != null ? known : contacts.next(state(), alive);
    }

    private void propose(Submission submission) {
        if (!isLeader() || proposals.containsValue(submission.id())) {
            return;
        }
        CommandResult veto = LeaderDuties.veto(submission, keeper.newest(), configuration);
        if (veto != null) {
            answered(submission.id(), 0, veto);
            return;
        }
        if (LeaderDuties.awaitsLearner(submission.command(), state(), configuration)) {
            return; // the submission is dispatched again after retryMs
        }
        if (submission.command() instanceof Command.ChangeRing) {
            askAsLeader(SilentNodes.beforeChange(state(), answering()), Purpose.SILENT_NODES);
        }
        proposals.put(++lastOpId, submission.id());
        out.accept(new Propose(lastOpId, submission));
    }

    // ---- messages

    private void onMessage(NodeId from, AuthorityMessage message) {
        switch (message) {
            case Forward(Submission submission) -> onForward(from, submission);
            case Reply(CommandId id, long index, CommandResult answer) -> answered(id, index, answer);
            case NotLeader refused -> onNotLeader(from, refused);
            case WhoAreYou(long question) ->
                out.accept(new Send(
                        from, new IAm(question, self, registration.start().volume())));
            case IAm answer -> onPlaceAnswer(answer);
        }
    }

    private void onForward(NodeId from, Submission submission) {
        Waiting known = submissions.find(submission.id());
        if (!isLeader() || (known == null && submissions.isFull())) {
            out.accept(new Send(from, new NotLeader(submission.id(), isLeader() ? null : leader)));
            return;
        }
        dispatch(known != null ? known : submissions.add(submission, new Asker.Peer(from)));
    }

    private void onNotLeader(NodeId from, NotLeader refused) {
        Waiting again = submissions.onNotLeader(from, refused);
        if (again != null) {
            dispatch(again);
        }
    }

    private void onPlaceAnswer(IAm answer) {
        Submission proven = proofs.onAnswer(answer, out);
        if (proven != null) {
            propose(proven);
        }
    }

    // ---- the log

    private void onLeader(@Nullable NodeId next) {
        leader = next;
        proposals.clear();
        gathered.clear();
        proofs.clear();
        if (isLeader()) {
            duties.begin();
        } else {
            submissions.turnPeersAway(next);
        }
        if (next != null) {
            submissions.all().forEach(this::dispatch);
        }
        nextDutyMs = nowMs;
    }

    private void onCommitted(List<Agreed> entries) {
        Snapshot next = keeper.newest();
        for (Agreed entry : entries) {
            if (entry.index() > next.index()) {
                next = after(next, entry);
            }
        }
        keeper.become(next, out);
    }

    private Snapshot after(Snapshot before, Agreed entry) {
        Invariants.check(
                entry.index() == before.index() + 1, "entry %s was committed after %s", entry.index(), before.index());
        duties.onApplied(entry);
        Submission submission = entry.submission();
        AuthorityState state = before.state();
        if (submission != null) {
            Rules.Applied applied = rules.apply(state, entry.index(), submission);
            state = applied.state();
            trace(new AuthorityTrace.Applied(entry.index(), submission, applied.answer(), state));
            proposals.values().remove(submission.id());
            answered(submission.id(), applied.index(), applied.answer());
        }
        return new Snapshot(entry.index(), entry.term(), state);
    }

    private void answered(CommandId id, long index, CommandResult answer) {
        gathered.onEnded(id).forEach(report -> answered(report, index, answer));
        Purpose own = submissions.answer(id, index, answer);
        switch (own) {
            case REGISTRATION -> registration.onAnswer(nowMs, answer, out);
            case BARRIER -> barrierPace.onAnswered(index);
            case REBUILT -> rebuiltPace.onAnswered(index);
            case MOVE_PACE -> sharePace.onAnswered(index);
            case null, default -> {}
        }
    }

    private void onInstall(Snapshot snapshot) {
        if (snapshot.index() <= appliedIndex()) {
            out.accept(new Installed(snapshot.index(), snapshot.term()));
            return;
        }
        installing = snapshot;
        proposals.clear();
        trace(new AuthorityTrace.InstalledState(snapshot.index(), snapshot.state()));
        keeper.become(snapshot, out);
    }

    // ---- this node

    private void onStored(long opId) {
        if (!keeper.onStored(opId, out)) {
            return;
        }
        Snapshot wanted = installing;
        if (wanted != null && keeper.durable().index() >= wanted.index()) {
            installing = null;
            out.accept(new Installed(wanted.index(), wanted.term()));
        }
        adopt();
        report(false);
    }

    private void adopt() {
        RingChanged changed = adoption.adopt(keeper.durable().state());
        if (changed != null) {
            out.accept(changed);
        }
    }

    private void report(Runnable news) {
        news.run();
        report(false);
    }

    /** Tells the leader which shards this node has copied or deleted, which barriers it has passed, and its pace. */
    private void report(boolean hasTurn) {
        AuthorityState known = keeper.durable().state();
        VolumeId volume = registration.start().volume().volume();
        report(Purpose.MOVE_PACE, sharePace, hasTurn, () -> adoption.reportPace(nowMs, known, self, volume));
        report(Purpose.BARRIER, barrierPace, hasTurn, () -> adoption.report(known, self, volume));
        report(Purpose.REBUILT, rebuiltPace, hasTurn, () -> adoption.reportRebuilt(known, self, volume));
    }

    private void report(Purpose purpose, ReportPace pace, boolean hasTurn, Supplier<@Nullable Command> news) {
        Command report = submissions.has(purpose) ? null : news.get();
        if (report != null && pace.allows(nowMs, report, keeper.durable(), hasTurn)) {
            pace.onSent(nowMs);
            trace(new AuthorityTrace.Asked(report));
            ask(report, purpose);
        }
    }

    private void trace(AuthorityTrace event) {
        out.accept(new Trace(event));
    }

    @Override
    public String toString() {
        return "Authority[" + self.shortName() + " at " + appliedIndex() + ", led by " + leader + "]";
    }
}
