package dev.kvorum.server.data;

import dev.kvorum.core.lane.Lane;
import dev.kvorum.core.lane.StreamInput;
import dev.kvorum.core.node.lane.Lanes;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.server.stream.Streams;
import java.util.List;

/** Brings what the threads of the streams report to the loop of each stream's lane. */
public record StreamNews(List<Loop> loops, Lanes lanes) implements Streams.Listener {

    @Override
    public void tell(StreamInput input) {
        Loop loop = loopOf(input.id());
        loop.context().runOnContext(here -> loop.take(input));
    }

    @Override
    public void onChanged(long id, SlotRange slots) {
        Loop loop = loopOf(id);
        loop.context().runOnContext(here -> loop.forget(slots));
    }

    private Loop loopOf(long id) {
        return loops.get(lanes.loopOf(Lane.of(id, lanes.count())));
    }
}
