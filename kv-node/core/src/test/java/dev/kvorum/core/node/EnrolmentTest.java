package dev.kvorum.core.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.authority.GreetingVerdict;
import dev.kvorum.core.authority.command.CommandResult;
import dev.kvorum.core.authority.command.NodeState;
import dev.kvorum.core.authority.command.RefusalCode;
import dev.kvorum.core.authority.command.VolumeId;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.ring.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class EnrolmentTest {

    private static final NodeId SELF = new NodeId(1, 0, 0);
    private static final VolumeId VOLUME = new VolumeId(7, 7);

    private final Enrolment enrolment = new Enrolment(SELF, VOLUME, Enrolment.Volume.KEPT, 2);
    private final List<EnrolmentEffect> effects = new ArrayList<>();

    private void take(EnrolmentInput input) {
        effects.clear();
        enrolment.step(0, input, effects::add);
    }

    private static EnrolmentInput known(NodeId as) {
        return new EnrolmentInput.Registered(new CommandResult.Registered(as, VOLUME, NodeState.ACTIVE, 1));
    }

    @Test
    void whileAnotherProcessActsAsTheNodeThisOneDoesNot() {
        take(new EnrolmentInput.Waits(RefusalCode.IDENTITY_TAKEN, "it is there"));
        assertThat(effects).containsExactly(new EnrolmentEffect.ToNode(new NodeInput.Suspended("it is there")));
        take(new EnrolmentInput.Waits(RefusalCode.IDENTITY_TAKEN, "it is there"));
        assertThat(effects).isEmpty();
        take(known(SELF));
        assertThat(effects)
                .containsExactly(new EnrolmentEffect.Known(), new EnrolmentEffect.ToNode(new NodeInput.Resumed()));
        assertThat(enrolment.hasEnded()).isFalse();
    }

    @Test
    void whoeverIsProvenOldOrLostBeginsOnANewVolume() {
        take(new EnrolmentInput.Refused(RefusalCode.OLD_COPY, "others saw more"));
        requireEnd("others saw more", new EnrolmentEffect.Forsake("others saw more"));
    }

    @Test
    void whoeverIsRefusedForAnotherReasonKeepsItsVolumeAndStays() {
        take(new EnrolmentInput.Refused(RefusalCode.FOREIGN_CLUSTER, "of c-2"));
        requireEnd(RefusalCode.FOREIGN_CLUSTER.word() + ": of c-2", new EnrolmentEffect.Stay());
    }

    @Test
    void whoeverIsKnownUnderAnotherIdTakesIt() {
        NodeId other = new NodeId(2, 0, 0);
        take(known(other));
        assertThat(effects)
                .containsExactly(
                        new EnrolmentEffect.ToNode(new NodeInput.Renamed(other)), new EnrolmentEffect.Rename(other));
        assertThat(enrolment.hasEnded()).isTrue();
    }

    @Test
    void theWordOfAnotherNodeEndsAnOldCopyAndAFormerGenerationAndNothingElse() {
        take(new EnrolmentInput.WordOfOthers(new GreetingVerdict.Behind()));
        assertThat(effects).isEmpty();
        take(new EnrolmentInput.WordOfOthers(new GreetingVerdict.Superseded(3)));
        requireEnd("the cluster was recovered as generation 3", new EnrolmentEffect.Supersede(3));
    }

    @Test
    void nothingIsHeardAfterTheEnd() {
        take(new EnrolmentInput.Forgotten("a vote"));
        requireEnd("a vote", new EnrolmentEffect.Forsake("a vote"));
        take(known(SELF));
        assertThat(effects).isEmpty();
    }

    @Test
    void anEmptyLogIsNoFormerGenerationOfARecoveredOne() {
        take(new EnrolmentInput.Leads(AuthorityState.EMPTY));
        assertThat(effects).isEmpty();
    }

    @Test
    void aMemberThatIsRetiredFallsSilentAndKeepsRunning() {
        take(known(SELF));
        take(new EnrolmentInput.Retired(new NodeId(2, 0, 0)));
        assertThat(effects).as("news for a former node at this address").isEmpty();

        take(new EnrolmentInput.Retired(SELF));
        assertThat(effects)
                .startsWith(new EnrolmentEffect.ToNode(new NodeInput.Retired()), new EnrolmentEffect.FallSilent())
                .endsWith(new EnrolmentEffect.KeepRetirement());
    }

    @Test
    void aNodeThatWasRetiredWhileItWasDownStartsOver() {
        take(new EnrolmentInput.Refused(RefusalCode.NODE_RETIRED, "long ago"));
        assertThat(effects).endsWith(new EnrolmentEffect.StartOver());
    }

    private void requireEnd(String why, EnrolmentEffect end) {
        assertThat(effects).containsExactly(new EnrolmentEffect.ToNode(new NodeInput.Fenced(why)), end);
        assertThat(enrolment.hasEnded()).isTrue();
    }
}
