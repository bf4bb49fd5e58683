package dev.kvorum.core.backup.log;

import java.util.List;

/** What a person is shown of a cluster's {@link Past}. Each list has the oldest first. */
public record Overview(List<Past.Span> ranges, List<Past.Gap> gaps, List<Events.Event> events) {}
