package dev.kvorum.core.authority;

import static dev.kvorum.core.authority.rules.Cluster.id;
import static dev.kvorum.core.authority.rules.Cluster.start;
import static dev.kvorum.core.authority.rules.Cluster.volume;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.authority.AuthorityEffect.Call;
import dev.kvorum.core.authority.AuthorityEffect.Propose;
import dev.kvorum.core.authority.AuthorityEffect.RegistrationRefused;
import dev.kvorum.core.authority.AuthorityEffect.RegistrationWaits;
import dev.kvorum.core.authority.AuthorityEffect.RingChanged;
import dev.kvorum.core.authority.AuthorityEffect.Send;
import dev.kvorum.core.authority.AuthorityEffect.Trouble;
import dev.kvorum.core.authority.AuthorityEffect.Unanswered;
import dev.kvorum.core.authority.AuthorityInput.LeaderChanged;
import dev.kvorum.core.authority.AuthorityInput.Received;
import dev.kvorum.core.authority.AuthorityInput.Submit;
import dev.kvorum.core.authority.AuthorityInput.Tick;
import dev.kvorum.core.authority.AuthorityMessage.Forward;
import dev.kvorum.core.authority.AuthorityMessage.IAm;
import dev.kvorum.core.authority.AuthorityMessage.NotLeader;
import dev.kvorum.core.authority.AuthorityMessage.Reply;
import dev.kvorum.core.authority.AuthorityMessage.WhoAreYou;
import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.command.Command.NewVolume;
import dev.kvorum.core.authority.command.Command.OpenSession;
import dev.kvorum.core.authority.command.Command.Register;
import dev.kvorum.core.authority.command.CommandId;
import dev.kvorum.core.authority.command.CommandResult;
import dev.kvorum.core.authority.command.NodeState;
import dev.kvorum.core.authority.command.Proof;
import dev.kvorum.core.authority.command.RefusalCode;
import dev.kvorum.core.authority.command.Start;
import dev.kvorum.core.authority.command.Submission;
import dev.kvorum.core.authority.rules.Cluster;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.authority.state.StateForm;
import dev.kvorum.core.authority.state.StoredState;
import dev.kvorum.core.request.Outcome;
import dev.kvorum.core.ring.Ring;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class AuthorityTest {

    private final List<AuthorityEffect> effects = new ArrayList<>();
    private long nowMs = 1_000;

    private final Authority fresh = machine(1, 3, StoredState.EMPTY);

    @Test
    void theDataPathGoesByTheDocumentUntilTheLogIsThere() {
        take(fresh, new Tick());
        assertThat(of(RingChanged.class))
                .singleElement()
                .satisfies(changed -> assertThat(changed.ring()).isEqualTo(Ring.of(Cluster.document(3))));
        assertThat(fresh.state().isFounded()).isFalse();
    }

    @Test
    void aStartingNodeAsksOneAfterTheOtherAndFollowsTheHintToTheLeader() {
        take(fresh, new Tick());
        Send first = of(Send.class).getFirst();
        Submission asked = ((Forward) first.message()).submission();
        assertThat(asked.command()).isInstanceOf(Register.class);
        take(fresh, new Received(first.to(), new NotLeader(asked.id(), id(2))));
        assertThat(of(Send.class).getLast()).isEqualTo(new Send(id(2), new Forward(asked)));
        CommandResult.Registered in = new CommandResult.Registered(id(0), Cluster.volume(100), NodeState.ACTIVE, 1);
        take(fresh, new Received(id(2), new Reply(asked.id(), 4, in)));
        assertThat(effects).contains(new AuthorityEffect.Registered(in));
    }

    @Test
    void aRefusalThatStaysIsToldAndOneThatMayPassIsAskedAgainLater() {
        take(fresh, new Tick());
        answer(RefusalCode.NOT_FOUNDED);
        assertThat(of(RegistrationWaits.class)).hasSize(1);
        int asked = of(Send.class).size();
        nowMs += 20;
        take(fresh, new Tick());
        assertThat(of(Send.class)).hasSize(asked);
        nowMs += 2_000;
        take(fresh, new Tick());
        assertThat(of(Send.class)).hasSizeGreaterThan(asked);
        answer(RefusalCode.OLD_COPY);
        assertThat(of(RegistrationRefused.class)).containsExactly(new RegistrationRefused(RefusalCode.OLD_COPY, "no"));
        int told = of(Send.class).size();
        nowMs += 60_000;
        take(fresh, new Tick());
        assertThat(of(Send.class)).hasSize(told);
    }

    @Test
    void aDoorHearsThatNothingWasSentWhenNobodyIsKnown() {
        Authority alone = machine(1, 1, StoredState.EMPTY);
        take(alone, new Submit(7, 0, new OpenSession("a")));
        nowMs += 5_000;
        take(alone, new Tick());
        assertThat(of(Unanswered.class)).containsExactly(new Unanswered(7, Trouble.TIMEOUT, Outcome.NOT_APPLIED));
    }

    @Test
    void aDoorHearsThatTheOutcomeIsUnknownOnceSomethingWasSent() {
        take(fresh, new Submit(7, 0, new OpenSession("a")));
        nowMs += 5_000;
        take(fresh, new Tick());
        assertThat(of(Unanswered.class)).containsExactly(new Unanswered(7, Trouble.TIMEOUT, Outcome.UNKNOWN));
    }

    @Test
    void tooManyCommandsAreRefusedAtOnce() {
        for (int ticket = 0; ticket < 5_000; ticket++) {
            take(fresh, new Submit(ticket, 0, new OpenSession("a")));
        }
        assertThat(of(Unanswered.class))
                .hasSize(5_000 - AuthorityConfig.standard().mostWaiting())
                .allMatch(each -> each.trouble() == Trouble.OVERLOADED && each.outcome() == Outcome.NOT_APPLIED);
    }

    @Test
    void theLeaderAsksAtTheRegisteredAddressBeforeANewVolumeTakesOver() {
        Authority leader = leading();
        Start empty = start(2, 900, 1);
        Submission claim = new Submission(new CommandId(5, 5), 4, 0, new NewVolume(empty, new Proof.None()));
        take(leader, new Received(id(2), new Forward(claim)));
        Call call = of(Call.class).getFirst();
        assertThat(call.host()).isEqualTo("host-2");
        assertThat(proposed(claim.id())).isNull();

        long question = ((WhoAreYou) call.message()).question();
        take(leader, new Received(id(2), new IAm(question, id(2), empty.volume())));
        assertThat(proposed(claim.id()))
                .isEqualTo(new NewVolume(empty, new Proof.Place(start(2, 102, 1).volume())));
    }

    @Test
    void aProofThatTheSenderOffersDoesNotReachTheLog() {
        Start empty = start(2, 900, 1);
        for (Proof offered : List.of(
                new Proof.Counter(volume(102), 9),
                new Proof.Place(start(2, 102, 1).volume()))) {
            effects.clear();
            Authority leader = leading();
            Submission claim = new Submission(new CommandId(5, 5), 4, 0, new NewVolume(empty, offered));
            take(leader, new Received(id(2), new Forward(claim)));
            assertThat(of(Call.class)).hasSize(1);
            nowMs += 1_000;
            take(leader, new Tick());
            assertThat(proposed(claim.id())).isEqualTo(new NewVolume(empty, new Proof.None()));
        }
    }

    @Test
    void aRetiredNodeThatWasForgottenIsNotTakenForANewOne() {
        Cluster cluster = Cluster.running(3);
        for (int node = 3; node < AuthorityState.MAX_NODES; node++) {
            cluster.apply(new Register(start(node, 100 + node, 1)));
        }
        Authority leader = leading(cluster.state);
        Start forgotten = start(2_000, 2_100, 2);
        Start fresh = new Start(Cluster.ID, Start.NO_GENERATION, forgotten.node(), forgotten.volume(), 1);

        assertThat(isProposed(leader, 1, 4, fresh)).isTrue();
        assertThat(isProposed(leader, 2, 5, forgotten))
                .as("the leader may lag behind it")
                .isTrue();
        assertThat(isProposed(leader, 3, 4, forgotten)).isFalse();
        CommandResult answer = ((Reply) of(Send.class).getLast().message()).answer();
        assertThat(((CommandResult.Refused) answer).code()).isEqualTo(RefusalCode.NODE_RETIRED);
    }

    private boolean isProposed(Authority leader, int number, long basis, Start start) {
        Submission asked = new Submission(new CommandId(5, number), basis, 0, new Register(start));
        take(leader, new Received(start.node().id(), new Forward(asked)));
        return proposed(asked.id()) != null;
    }

    @Test
    void whenTheFormerProcessAnswersThereTheClaimGoesOnWithoutProof() {
        Authority leader = leading();
        Submission claim = new Submission(new CommandId(5, 5), 4, 0, new NewVolume(start(2, 900, 1), new Proof.None()));
        take(leader, new Received(id(2), new Forward(claim)));
        long question = ((WhoAreYou) of(Call.class).getFirst().message()).question();
        take(
                leader,
                new Received(id(2), new IAm(question, id(2), start(2, 102, 1).volume())));
        assertThat(proposed(claim.id())).isEqualTo(claim.command());
    }

    @Test
    void silenceAtTheAddressIsNoProofEither() {
        Authority leader = leading();
        Submission claim = new Submission(new CommandId(5, 5), 4, 0, new NewVolume(start(2, 900, 1), new Proof.None()));
        take(leader, new Received(id(2), new Forward(claim)));
        nowMs += 1_000;
        take(leader, new Tick());
        assertThat(proposed(claim.id())).isEqualTo(claim.command());
    }

    private Authority leading() {
        return leading(Cluster.running(3).state);
    }

    private static Authority machine(long boot, int nodes, StoredState stored) {
        var arrival = new Arrival.Kept(start(0, 100, boot));
        return new Authority(
                arrival, Cluster.document(nodes), stored, AuthorityConfig.standard(), new SplittableRandom(1));
    }

    private Authority leading(AuthorityState state) {
        StoredState stored = StoredState.EMPTY.with(
                StateForm.batch(StoredState.EMPTY, AuthorityState.EMPTY, new StateForm.Snapshot(4, 1, state)));
        Authority leader = machine(2, 3, stored);
        take(leader, new LeaderChanged(id(0), 2));
        return leader;
    }

    private void answer(RefusalCode code) {
        Send sent = of(Send.class).getLast();
        CommandId asked = ((Forward) sent.message()).submission().id();
        take(fresh, new Received(sent.to(), new Reply(asked, 4, new CommandResult.Refused(code, "no"))));
    }

    /** The command that was proposed to the Raft log under this id, or null if there is none. */
    private @Nullable Command proposed(CommandId id) {
        return of(Propose.class).stream()
                .map(Propose::submission)
                .filter(each -> each.id().equals(id))
                .map(Submission::command)
                .findFirst()
                .orElse(null);
    }

    private <T> List<T> of(Class<T> kind) {
        return effects.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    private void take(Authority machine, AuthorityInput input) {
        machine.step(nowMs, input, effects::add);
    }
}
