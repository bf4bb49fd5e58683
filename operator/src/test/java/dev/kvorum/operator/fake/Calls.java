package dev.kvorum.operator.fake;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.operator.act.Api;
import dev.kvorum.operator.node.BootstrapDocument;
import dev.kvorum.operator.node.CopyReport;
import dev.kvorum.operator.node.JobAdmin;
import dev.kvorum.operator.node.LoadOrder;
import dev.kvorum.operator.node.MemberReport;
import dev.kvorum.operator.node.NodeAdmin;
import dev.kvorum.operator.node.NodeAdmin.Door;
import dev.kvorum.operator.node.NodeReport;
import dev.kvorum.operator.node.PlanReport;
import dev.kvorum.operator.node.RingAdmin;
import dev.kvorum.operator.node.RingOrder;
import dev.kvorum.operator.node.RingReport;
import dev.kvorum.operator.node.TransitionReport;
import dev.kvorum.operator.node.jobs.JobOrder;
import dev.kvorum.operator.node.jobs.JobReport;
import dev.kvorum.operator.node.jobs.JobsReport;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Preconditions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Counts the operator's writes to Kubernetes and to nodes, and makes a chosen one fail. */
public final class Calls implements Api, NodeAdmin, RingAdmin, JobAdmin {

    private final Api api;
    private final NodeAdmin nodes;
    private final JobAdmin jobs;
    private final List<Kind> kinds = new ArrayList<>();
    private Optional<Trouble> trouble = Optional.empty();

    Calls(Api api, NodeAdmin nodes, JobAdmin jobs) {
        this.jobs = jobs;
        this.api = api;
        this.nodes = nodes;
    }

    public int count() {
        return kinds.size();
    }

    void plan(Trouble planned) {
        this.trouble = Optional.of(planned);
    }

    /**
     * The sequence numbers, counted from 0, of the operator's writes so far that went to the given target: the
     * Kubernetes API or the nodes.
     */
    public List<Integer> of(Kind kind) {
        return IntStream.range(0, kinds.size())
                .filter(call -> kinds.get(call) == kind)
                .boxed()
                .toList();
    }

    private HasMetadata stored(Supplier<HasMetadata> write) {
        var answer = new ArrayList<HasMetadata>();
        call(Kind.API, () -> answer.add(write.get()));
        return answer.getFirst();
    }

    private void call(Kind kind, Runnable effect) {
        int number = kinds.size();
        kinds.add(kind);
        Optional<Trouble> now = trouble.filter(planned -> planned.call() == number);
        if (now.isEmpty()) {
            effect.run();
            return;
        }
        switch (now.get().moment()) {
            case BEFORE -> throw now.get().what().get();
            case AFTER -> {
                effect.run();
                throw now.get().what().get();
            }
        }
    }

    @Override
    public void create(HasMetadata object) {
        call(Kind.API, () -> api.create(object));
    }

    @Override
    public HasMetadata applyGently(HasMetadata object) {
        return stored(() -> api.applyGently(object));
    }

    @Override
    public HasMetadata applyFirmly(HasMetadata object) {
        return stored(() -> api.applyFirmly(object));
    }

    @Override
    public HasMetadata overwrite(HasMetadata object) {
        return stored(() -> api.overwrite(object));
    }

    @Override
    public void remove(HasMetadata object, Preconditions preconditions) {
        call(Kind.API, () -> api.remove(object, preconditions));
    }

    @Override
    public void evict(Pod pod) {
        call(Kind.API, () -> api.evict(pod));
    }

    @Override
    public void applyStatus(HasMetadata object) {
        call(Kind.API, () -> api.applyStatus(object));
    }

    @Override
    public Optional<JobsReport> jobs(Door door) {
        return jobs.jobs(door);
    }

    @Override
    public JobReport submit(Door door, long session, JobOrder order) {
        var answer = new ArrayList<JobReport>();
        call(Kind.NODE, () -> answer.add(jobs.submit(door, session, order)));
        return answer.getFirst();
    }

    @Override
    public void found(Door door, BootstrapDocument document) {
        call(Kind.NODE, () -> nodes.found(door, document));
    }

    @Override
    public long openSession(Door door, String operator) {
        var number = new AtomicLong();
        call(Kind.NODE, () -> number.set(nodes.openSession(door, operator)));
        return number.get();
    }

    @Override
    public void alterBucket(Door door, long session, BootstrapDocument.Bucket bucket) {
        call(Kind.NODE, () -> nodes.alterBucket(door, session, bucket));
    }

    @Override
    public void declareBucket(Door door, long session, BootstrapDocument.Bucket bucket) {
        call(Kind.NODE, () -> nodes.declareBucket(door, session, bucket));
    }

    @Override
    public void changeSettings(Door door, Map<String, @Nullable String> settings) {
        call(Kind.NODE, () -> nodes.changeSettings(door, settings));
    }

    @Override
    public NodeReport node(Door door) {
        return nodes.node(door);
    }

    @Override
    public List<MemberReport> members(Door door) {
        return nodes.members(door);
    }

    @Override
    public CopyReport copying(Door door) {
        return nodes.copying(door);
    }

    @Override
    public RingReport ring(Door door) {
        return nodes.ring(door);
    }

    @Override
    public Optional<TransitionReport> transitions(Door door) {
        return nodes.transitions(door);
    }

    @Override
    public RingAdmin resizing() {
        return this;
    }

    @Override
    public JsonNode stats(Door door) {
        return nodes.resizing().stats(door);
    }

    @Override
    public boolean isEmpty(Door door, String bucket) {
        return nodes.resizing().isEmpty(door, bucket);
    }

    @Override
    public PlanReport plan(Door door, RingOrder.Change change) {
        return nodes.resizing().plan(door, change);
    }

    @Override
    public void join(Door member, Door empty) {
        call(Kind.NODE, () -> nodes.resizing().join(member, empty));
    }

    @Override
    public void load(Door empty, LoadOrder order) {
        call(Kind.NODE, () -> nodes.resizing().load(empty, order));
    }

    @Override
    public void drain(Door door) {
        call(Kind.NODE, () -> nodes.resizing().drain(door));
    }

    @Override
    public void order(Door door, long session, RingOrder order) {
        call(Kind.NODE, () -> nodes.resizing().order(door, session, order));
    }

    /** Whether a call goes to the Kubernetes API or to a node. */
    public enum Kind {
        API,
        NODE
    }

    /**
     * Whether an injected failure hits a call to the fake API server or to a fake node before or after the call takes
     * effect.
     */
    public enum Moment {
        /** The call fails before the server has seen it. */
        BEFORE,
        /** The call fails after the server has carried it out. */
        AFTER
    }

    /**
     * A failure to inject: the operator's write number {@code call}, counted from 0, throws the exception from {@code
     * what}.
     */
    public record Trouble(int call, Moment moment, Supplier<? extends RuntimeException> what) {}

    /** Simulates a crash of the operator. */
    public static final class Crash extends RuntimeException {
        private static final long serialVersionUID = 1;
    }
}
